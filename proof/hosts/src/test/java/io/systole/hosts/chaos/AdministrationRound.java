package io.systole.hosts.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// What an administrator does in one round, and how the round ends. It depends only on the seed.
///
/// @param end what happens to the host of that step's guest
record AdministrationRound(List<Step> work, Step end) {
    /// `make-guest` says what the names mean.
    static final List<String> GUESTS =
            List.of("writer1", "writer2", "writer3-tpm", "writer4-uefi-tpm");

    enum Action {
        SNAPSHOT,
        /// Of all overlays, which are then deleted. A guest without one gets a snapshot first, as in a backup.
        COMMIT,
        /// With a pivot. The former images are then deleted.
        COPY_TO_RAW,
        COPY_TO_QCOW2,
        EDIT,
        RESTART,
        MIGRATE,
        /// On the host that the step's number selects.
        EMPTY_DIRECTORY,
        REBOOT,
        CUT_POWER,
        CUT_NETWORK
    }

    /// @param pause  before the step
    /// @param number selects a host, where one is needed besides that of the guest
    record Step(Duration pause, Action action, String guest, int number) {}

    private static final List<Action> DISK_CHANGES =
            List.of(
                    Action.SNAPSHOT,
                    Action.SNAPSHOT,
                    Action.COMMIT,
                    Action.COMMIT,
                    Action.COPY_TO_RAW,
                    Action.COPY_TO_QCOW2);
    private static final List<Action> COMMANDS =
            List.of(Action.EDIT, Action.EDIT, Action.RESTART, Action.MIGRATE);
    private static final List<Action> ENDS =
            List.of(Action.REBOOT, Action.CUT_POWER, Action.CUT_POWER, Action.CUT_NETWORK);

    /// At most one directory is emptied, so that a copy of each definition remains. The last work is a change of the disk of the
    /// guest whose host then goes down: within 3 s, within the window, or just after it.
    static AdministrationRound draw(long seed) {
        var random = new Random(seed);
        random.nextInt(); // neighbouring seeds give similar first numbers
        var work = new ArrayList<Step>();
        String guest = any(random, GUESTS);
        for (int i = 4 + random.nextInt(5); i > 0; i--) {
            // Steps that follow each other closely on one guest meet Systole in the middle of its
            // work.
            if (random.nextBoolean()) guest = any(random, GUESTS);
            work.add(
                    step(
                            random,
                            any(random, random.nextInt(5) < 3 ? DISK_CHANGES : COMMANDS),
                            guest));
        }
        if (random.nextInt(3) == 0)
            work.add(random.nextInt(work.size() + 1), step(random, Action.EMPTY_DIRECTORY, guest));
        guest = any(random, GUESTS);
        work.add(step(random, any(random, DISK_CHANGES), guest));
        int milliseconds =
                switch (random.nextInt(3)) {
                    case 0 -> random.nextInt(3_000);
                    case 1 -> random.nextInt(3_000, 10_000);
                    default -> random.nextInt(10_000, 12_000);
                };
        return new AdministrationRound(
                List.copyOf(work),
                new Step(Duration.ofMillis(milliseconds), any(random, ENDS), guest, 0));
    }

    private static Step step(Random random, Action action, String guest) {
        return new Step(
                Duration.ofMillis(500L * random.nextInt(5)), action, guest, random.nextInt(6));
    }

    private static <T> T any(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
