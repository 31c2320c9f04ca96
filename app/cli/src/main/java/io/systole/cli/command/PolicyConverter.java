package io.systole.cli.command;

import io.systole.model.Policy;
import io.systole.model.SpellingSuggestion;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converts a command-line argument to a scheduling policy, and suggests a name if it is unknown.
public final class PolicyConverter implements ITypeConverter<Policy> {
    /// The names of all policies.
    public static final List<String> KNOWN =
            Policy.values().stream().map(Policy::toString).toList();

    @Override
    public Policy convert(String word) {
        return Policy.named(word.toLowerCase(Locale.ROOT))
                .orElseThrow(() ->
                        new TypeConversionException(
                                "there is no policy '" + word + "'\n" + advice(word)));
    }

    private static String advice(String word) {
        String guess = new SpellingSuggestion(KNOWN).advice(word);
        return guess.isEmpty() ? "There are: " + String.join(", ", KNOWN) + "." : guess;
    }
}
