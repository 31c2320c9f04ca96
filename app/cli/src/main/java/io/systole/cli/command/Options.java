package io.systole.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;

/// The options of a command, in the order in which its help lists them. Each is declared where its value is kept.
///
/// Without picocli's annotations, because searching for them slows down each start.
public final class Options {
    private final List<ArgSpec> declared = new ArrayList<>();
    private int unnamed;

    public void addTo(CommandSpec command) {
        declared.forEach(command::add);
    }

    /// @param names the short one first
    public Named named(String... names) {
        return new Named(OptionSpec.builder(names));
    }

    /// What is given without a name, in the order of these calls.
    ///
    /// @param arity how many there may be, as picocli writes it
    public <T> Value<T> unnamed(String arity, Class<T> type, String label, String description) {
        var spec =
                PositionalParamSpec.builder()
                        .index(String.valueOf(unnamed++))
                        .arity(arity)
                        .required(Range.valueOf(arity).min() > 0)
                        .type(type)
                        .paramLabel(label)
                        .completionCandidates(CompletionCommand.candidates(type, label))
                        .description(description)
                        .build();
        declared.add(spec);
        return new Value<>(spec);
    }

    /// All arguments without a name; at least one.
    public Values<String> unnamedList(String label, String description) {
        return unnamedList("1..*", label, description);
    }

    public Values<String> unnamedList(String arity, String label, String description) {
        var spec =
                PositionalParamSpec.builder()
                        .index("0..*")
                        .arity(arity)
                        .required(Range.valueOf(arity).min() > 0)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .paramLabel(label)
                        .completionCandidates(CompletionCommand.candidates(String.class, label))
                        .description(description)
                        .build();
        declared.add(spec);
        return new Values<>(spec);
    }

    /// Makes picocli print the help.
    public Flag help() {
        return new Named(OptionSpec.builder("-h", "--help").usageHelp(true))
                .flag("Show this help and exit.");
    }

    private OptionSpec add(OptionSpec.Builder option) {
        var spec = option.build();
        declared.add(spec);
        return spec;
    }

    /// An option of which only the names are declared so far.
    ///
    /// A label is what the help calls the value, a description what it says about the option.
    public final class Named {
        private final OptionSpec.Builder option;

        private Named(OptionSpec.Builder option) {
            this.option = option;
        }

        /// Works, but is not shown in the help.
        public Named hidden() {
            option.hidden(true);
            return this;
        }

        public Flag flag(String description) {
            return new Flag(add(option.type(boolean.class).description(description)));
        }

        /// May be given several times, which is no more than once.
        public Values<Boolean> flags(String description) {
            return values(Boolean.class, "0", "", description);
        }

        public Value<String> text(String label, String description) {
            return value(String.class, label, description);
        }

        /// May be given several times.
        public Values<String> texts(String label, String description) {
            return values(String.class, "1", label, description);
        }

        public <T> Value<T> value(Class<T> type, String label, String description) {
            return new Value<>(add(option.type(type).paramLabel(label).description(description)));
        }

        /// The value may be left out.
        public <T> Value<T> value(Class<T> type, String usual, String label, String description) {
            option.arity("0..1").fallbackValue(usual);
            return value(type, label, description);
        }

        /// One of a few words.
        ///
        /// @param words what a shell may complete
        public <T> Value<T> word(
                Class<T> type, Iterable<String> words, String label, String description) {
            option.completionCandidates(words);
            return value(type, label, description);
        }

        private <T> Values<T> values(
                Class<T> type, String arity, String label, String description) {
            return new Values<>(
                    add(
                            option.type(List.class)
                                    .auxiliaryTypes(type)
                                    .arity(arity)
                                    .paramLabel(label)
                                    .description(description)));
        }
    }

    /// Says yes where it is given.
    public record Flag(ArgSpec option) {
        public boolean isGiven() {
            return Boolean.TRUE.equals(option.getValue());
        }
    }

    /// Has one value where it is given; where it is given again, the last one.
    public record Value<T>(ArgSpec option) {
        public Optional<T> given() {
            return Optional.ofNullable(option.getValue());
        }
    }

    /// Has a value for each time it is given.
    public record Values<T>(ArgSpec option) {
        public List<T> given() {
            List<T> given = option.getValue();
            return given == null ? List.of() : List.copyOf(given);
        }
    }
}
