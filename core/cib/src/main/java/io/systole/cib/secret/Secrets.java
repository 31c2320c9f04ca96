package io.systole.cib.secret;

import io.systole.cib.document.Element;
import io.systole.model.ForeignText;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Determines which values in a CIB are secret, such as passwords, and masks them.
public final class Secrets {
    public static final String MASK = "******";

    /// A regular expression for the words with which the name of a secret setting ends.
    private static final String SECRET_WORDS =
            "passw(?:or)?d?\\d*|passphrase|pwd|(?<![a-z])pass|secret|token|credentials?|community"
                    + "|(?:api|auth|access|secret|private|encryption|hexadecimal)[-_]?k(?:ey|g)";

    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i).*(?:passw.*|" + SECRET_WORDS + ")");

    /// Matches the names of settings that only say where a secret is kept.
    private static final Pattern LOCATION_NAME = Pattern.compile("(?i).*(?:file|script|path)");

    /// Secrets within a longer value: `user=me,password=x`, `--password x`, `https://me:x@host`, `https://host/?x`. The secret
    /// follows the first group.
    private static final List<Pattern> PARTS =
            List.of(
                    Pattern.compile(
                            "(?i)((?:"
                                    + SECRET_WORDS
                                    + ")=|--password\\s+)(?:\"[^\"]*\"|'[^']*'|[^,\\s]+)"),
                    Pattern.compile("(://[^/:@\\s]*:)[^/\\s]+(?=@)"),
                    Pattern.compile("(https?://[^?\\s]*\\?)\\S+"));

    /// The minimum length of a secret that is masked in free text. A shorter secret would match within many words, and the masked
    /// words would give it away.
    private static final int SHORTEST_IN_TEXT = 4;

    /// The names of the parameters that agents declare as private.
    private final Set<String> declared = new HashSet<>();

    private record Setting(String name, String value) {}

    private final Supplier<Stream<Setting>> settings;

    private Secrets(Supplier<Stream<Setting>> settings) {
        this.settings = settings;
    }

    /// @param documents CIBs of one cluster. Their operation histories show which parameters the agents call private
    public static Secrets of(Element... documents) {
        var secrets = new Secrets(() -> Stream.of(documents).flatMap(Secrets::settings));
        for (Element document : documents) secrets.collectPrivateNames(document);
        return secrets;
    }

    /// Like [#of], for more CIBs than the memory holds at once.
    public static Secrets ofAll(Stream<Element> documents) {
        var all = new LinkedHashSet<Setting>();
        var secrets = new Secrets(all::stream);
        documents.forEach(document -> {
            secrets.collectPrivateNames(document);
            settings(document).forEach(all::add);
        });
        return secrets;
    }

    private static Stream<Setting> settings(Element document) {
        return ConfiguredValues.of(document).entrySet().stream()
                .map(it -> new Setting(it.getKey().name(), it.getValue()));
    }

    private void collectPrivateNames(Element document) {
        document.children("status").forEach(status -> status.visit(this::addPrivateNames));
        // Pacemaker lists `user` as private for each agent that declares nothing.
        declared.remove("user");
    }

    private void addPrivateNames(Element entry) {
        entry.attribute("op-secure-params")
                .ifPresent(names -> declared.addAll(List.of(names.strip().split("\\s+"))));
    }

    private boolean isSecret(String name) {
        return declared.contains(name)
                || (SECRET_NAME.matcher(name).matches() && !LOCATION_NAME.matcher(name).matches());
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
        var secretNames = new HashMap<String, Boolean>();
        List<String> values =
                settings.get()
                        .filter(it -> it.value().length() >= SHORTEST_IN_TEXT)
                        .filter(it -> secretNames.computeIfAbsent(it.name(), this::isSecret))
                        .flatMap(it -> spellings(it.value()))
                        // Longest first, because one secret may be a part of another.
                        .sorted(Comparator.comparingInt(String::length).reversed())
                        .toList();
        String masked = text;
        for (String value : values) masked = masked.replace(value, MASK);
        return withMaskedParts(masked, MASK);
    }

    /// Returns the forms in which a secret may appear in a text: unchanged or neutralized by [ForeignText], and each of
    /// these also escaped for JSON.
    private static Stream<String> spellings(String value) {
        return Stream.of(value, ForeignText.plain(value))
                .flatMap(it -> Stream.of(it, it.replace("\\", "\\\\").replace("\"", "\\\"")))
                .distinct();
    }
}
