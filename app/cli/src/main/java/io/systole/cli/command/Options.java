package io.systole.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Range;

/// Declares the options and positional arguments of a command, in the order in which its help lists them. Each declaration
/// returns a handle from which the command reads the parsed value.
///
/// It replaces picocli's annotations, because scanning for them slows down each start.
public final class Options {
    private final List<ArgSpec> declared = new ArrayList<>();
    private int positionalCount;

    public void addTo(CommandSpec command) {
        declared.forEach(command::add);
    }

    /// Begins the declaration of an option.
    ///
    /// @param names the short one first
    public Named named(String... names) {
        return new Named(OptionSpec.builder(names));
    }

    /// Declares the next positional argument.
    ///
    /// @param arity how many values it takes, in picocli's notation
    public <T> Value<T> positional(String arity, Class<T> type, String label, String description) {
        var spec =
                PositionalParamSpec.builder()
                        .index(String.valueOf(positionalCount++))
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

    /// Declares a list of all positional arguments, with at least one element.
    public Values<String> positionalList(String label, String description) {
        return positionalList("1..*", label, description);
    }

    public Values<String> positionalList(String arity, String label, String description) {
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

    /// Declares `-h` and `--help`.
    public Flag help() {
        return new Named(OptionSpec.builder("-h", "--help").usageHelp(true))
                .flag("Show this help and exit.");
    }

    private OptionSpec add(OptionSpec.Builder option) {
        var spec = option.build();
        declared.add(spec);
        return spec;
    }

    /// A builder for an option whose names are known, but not yet its type.
    ///
    /// A label is the value's placeholder in the help, and a description is the option's help text.
    public final class Named {
        private final OptionSpec.Builder option;

        private Named(OptionSpec.Builder option) {
            this.option = option;
        }

        public Flag flag(String description) {
            return new Flag(add(option.type(boolean.class).description(description)));
        }

        /// Declares a flag that may be repeated, to no further effect.
        public Values<Boolean> flags(String description) {
            return values(Boolean.class, "0", "", description);
        }

        public Value<String> text(String label, String description) {
            return value(String.class, label, description);
        }

        /// Declares a text option that may be repeated.
        public Values<String> texts(String label, String description) {
            return values(String.class, "1", label, description);
        }

        public <T> Value<T> value(Class<T> type, String label, String description) {
            return new Value<>(add(option.type(type).paramLabel(label).description(description)));
        }

        /// Declares an option whose value may be omitted; it is then `fallback`.
        public <T> Value<T> value(
                Class<T> type, String fallback, String label, String description) {
            option.arity("0..1").fallbackValue(fallback);
            return value(type, label, description);
        }

        /// Declares an option whose value is one of a few words.
        ///
        /// @param words the candidates for shell completion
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

    /// An option without a value.
    public record Flag(ArgSpec option) {
        public boolean isGiven() {
            return Boolean.TRUE.equals(option.getValue());
        }
    }

    /// An option or argument with one value. If it is repeated, the last value counts.
    public record Value<T>(ArgSpec option) {
        public Optional<T> given() {
            return Optional.ofNullable(option.getValue());
        }
    }

    /// An option or argument with a value for each occurrence.
    public record Values<T>(ArgSpec option) {
        public List<T> given() {
            List<T> given = option.getValue();
            return given == null ? List.of() : List.copyOf(given);
        }
    }
}
