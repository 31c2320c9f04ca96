package io.systole.random.simulation;

import io.systole.simulated.Fault;
import io.systole.simulated.Fault.Done;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How a call of an agent ends, in the words of a [Script]: `works`, `hangs`, `slow SECONDS`, or `fails` and what the agent
/// really did, such as `fails copy-left`.
final class Outcome {
    private Outcome() {}

    static Optional<Fault> parse(List<String> words) {
        return switch (words.getFirst()) {
            case "works" -> Optional.empty();
            case "hangs" -> Optional.of(new Fault.Hangs());
            case "slow" ->
                    Optional.of(new Fault.Slow(Duration.ofSeconds(Long.parseLong(words.get(1)))));
            case "fails" ->
                    Optional.of(
                            new Fault.Fails(
                                    words.size() == 1
                                            ? Done.NOTHING
                                            : Event.constant(Done.class, words.get(1))));
            default -> throw new IllegalArgumentException("no outcome: " + words);
        };
    }

    static String of(Optional<Fault> fault) {
        if (fault.isEmpty()) return "works";
        return switch (fault.get()) {
            case Fault.Hangs(), Fault.Busy _ -> "hangs";
            case Fault.Slow(var delay) -> "slow " + delay.toSeconds();
            case Fault.Fails(var done) ->
                    done == Done.NOTHING ? "fails" : "fails " + Event.word(done);
        };
    }
}
