package io.systole.cib.secret;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Determines which values in a CIB are secret, such as passwords, and masks them.
public final class Secrets {
    public static final String MASK = "******";

    private static final String WORDS =
            "passw(?:or)?d?\\d*|passphrase|pwd|(?<![a-z])pass|secret|token|credentials?|community"
                    + "|(?:api|auth|access|secret|private|encryption|hexadecimal)[-_]?k(?:ey|g)";

    private static final Pattern NAME = Pattern.compile("(?i).*(?:passw.*|" + WORDS + ")");

    /// Matches the names of settings that only say where a secret is kept.
    private static final Pattern PLACE = Pattern.compile("(?i).*(?:file|script|path)");

    /// Secrets within a longer value: `user=me,password=x`, `--password x`, `https://me:x@host`. The secret follows the first
    /// group.
    private static final List<Pattern> PARTS =
            List.of(
                    Pattern.compile(
                            "(?i)((?:"
                                    + WORDS
                                    + ")=|--password\\s+)(?:\"[^\"]*\"|'[^']*'|[^,\\s]+)"),
                    Pattern.compile("(://[^/:@\\s]*:)[^/\\s]+(?=@)"));

    /// The minimum length of a secret that is masked in free text. A shorter secret would match within many words, and the masked
    /// words would give it away.
    private static final int SHORTEST_IN_TEXT = 4;

    /// The names of the parameters that agents declare as private.
    private final Set<String> declared = new HashSet<>();

    private final List<Element> documents;

    private Secrets(List<Element> documents) {
        this.documents = documents;
        for (Element document : documents)
            document.children("status").forEach(status -> status.visit(this::noteDeclared));
        // Pacemaker lists `user` as private for each agent that declares nothing.
        declared.remove("user");
    }

    /// @param documents CIBs of one cluster. Their operation histories show which parameters the agents call private
    public static Secrets of(Element... documents) {
        return new Secrets(List.of(documents));
    }

    private void noteDeclared(Element entry) {
        entry.attribute("op-secure-params")
                .ifPresent(names -> declared.addAll(List.of(names.strip().split("\\s+"))));
    }

    private boolean isSecret(String name) {
        return declared.contains(name)
                || (NAME.matcher(name).matches() && !PLACE.matcher(name).matches());
    }

    /// Returns the value of a setting, with any secret in it masked.
    public String masked(String name, String value) {
        return masked(name, value, MASK);
    }

    public String masked(String name, String value, String mask) {
        return !value.isEmpty() && isSecret(name) ? mask : withMaskedParts(value, mask);
    }

    public static String withMaskedParts(String text, String mask) {
        String masked = text;
        for (Pattern part : PARTS) masked = part.matcher(masked).replaceAll("$1" + mask);
        return masked;
    }

    /// Masks the secrets that the output of an agent or a tool quotes.
    public String maskedIn(String text) {
        var values = new ArrayList<String>();
        for (Element document : documents)
            ConfiguredValues.of(document)
                    .forEach((place, value) -> {
                        if (value.length() >= SHORTEST_IN_TEXT
                                && text.contains(value)
                                && isSecret(place.name())) values.add(value);
                    });
        // Longest first, because one secret may be a part of another.
        values.sort(Comparator.comparingInt(String::length).reversed());
        String masked = text;
        for (String value : values) masked = masked.replace(value, MASK);
        return withMaskedParts(masked, MASK);
    }
}
