package io.systole.cib.status;

import java.util.Optional;

/// A version of a VM's definition (its domain XML or xl configuration). The meta-attribute [#ATTRIBUTE] names the current one,
/// as `NUMBER DIGEST`. The text stays out of the CIB, because it is large and may hold a password.
///
/// @param number grows with each change
/// @param digest SHA-256 of the file, as `sha256sum` prints it
public record DefinitionVersion(long number, String digest) {
    public static final String ATTRIBUTE = "systole-definition";

    /// The meta-attribute with the hosts that don't have the current version yet, separated by spaces.
    public static final String OUTDATED_HOSTS = "systole-outdated-hosts";

    public static Optional<DefinitionVersion> parse(String text) {
        if (!text.matches("\\d{1,18} [0-9a-f]{64}")) return Optional.empty();
        String[] words = text.split(" ", 2);
        return Optional.of(new DefinitionVersion(Long.parseLong(words[0]), words[1]));
    }

    public String format() {
        return number + " " + digest;
    }
}
