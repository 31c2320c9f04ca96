package io.systole.control.guest.definition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.systole.cib.status.DefinitionVersion;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One host's copy of a VM definition file. A hidden file beside the definition lists the versions that Systole has written. So
/// these two files, which belong to root, are enough to tell which of two copies is newer, and whether a copy was edited by hand.
///
/// @param digest   SHA-256 of the file
/// @param versions the latest first
public record DefinitionCopy(
        String text, String digest, Instant modified, List<DefinitionVersion> versions) {
    /// How many old versions are listed. The version of a host's own copy is always listed, however old. Other old versions
    /// matter only for a file restored from a backup.
    private static final int MOST_VERSIONS = 50;

    /// Returns the path of the list of versions. `host.sh` has the same rule.
    public static String versionsFile(String file) {
        return file.replaceFirst("([^/]+)$", ".$1.versions");
    }

    /// @param list versions separated by commas
    public static List<DefinitionVersion> parseVersions(String list) {
        return Stream.of(list.strip().split(",", -1))
                .flatMap(it -> DefinitionVersion.parse(it).stream())
                .toList();
    }

    /// @param reply to [Verb#READ_COPY]: a line each with the time, the digest and the versions, then the text
    public static Optional<DefinitionCopy> of(Reply reply) {
        String[] parts = reply.text().split("\n", 4);
        if (!reply.isOk() || parts.length < 4 || !parts[0].matches("\\d{1,12}"))
            return Optional.empty();
        return Optional.of(
                new DefinitionCopy(
                        parts[3],
                        parts[1],
                        Instant.ofEpochSecond(Long.parseLong(parts[0])),
                        parseVersions(parts[2])));
    }

    public static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java has SHA-256", impossible);
        }
    }

    /// Returns a copy with this text. If the latest known version has the same text, the copy gets that version number. Otherwise
    /// it gets the next number. The copy is no file yet, so its time is `EPOCH`.
    public static DefinitionCopy next(String text, Stream<DefinitionVersion> known) {
        var versions =
                new ArrayList<>(
                        known.distinct()
                                .sorted(Comparator.comparingLong(it -> -it.number()))
                                .limit(MOST_VERSIONS)
                                .toList());
        String digest = digest(text.getBytes(UTF_8));
        if (versions.isEmpty() || !versions.getFirst().digest().equals(digest))
            versions.addFirst(
                    new DefinitionVersion(
                            versions.isEmpty() ? 1 : versions.getFirst().number() + 1, digest));
        return new DefinitionCopy(text, digest, Instant.EPOCH, List.copyOf(versions));
    }

    /// Returns the version of this copy, or nothing if Systole has not written this content here.
    public Optional<DefinitionVersion> version() {
        return versionOf(digest);
    }

    private Optional<DefinitionVersion> versionOf(String fileDigest) {
        return versions.stream().filter(it -> it.digest().equals(fileDigest)).findFirst();
    }

    /// Returns whether Systole has written this copy, as the wanted version or a later one.
    public boolean isAtLeast(DefinitionVersion wanted) {
        return version()
                .filter(it -> it.equals(wanted) || it.number() > wanted.number())
                .isPresent();
    }

    /// Returns whether this copy may replace another without a person's decision: Systole has written both, and this copy is not
    /// older than the other.
    public boolean supersedes(DefinitionCopy other) {
        // The other copy also counts as written by Systole if only this copy's list has its digest.
        Optional<DefinitionVersion> theirs = other.version().or(() -> versionOf(other.digest));
        return version().isPresent()
                && theirs.isPresent()
                && theirs.get().number() <= version().get().number();
    }

    /// Returns the call that writes this copy to a host. The call's text has three parts: a line with the digest that the host's
    /// file must still have, a line with the versions, and the definition.
    ///
    /// @param former the host's present copy
    public Call write(String file, Optional<DefinitionCopy> former) {
        // The host writes the list of versions before the definition. If it is interrupted in
        // between, the list must still have the version of the former file.
        String list =
                Stream.concat(versions.stream(), former.flatMap(DefinitionCopy::version).stream())
                        .distinct()
                        .map(DefinitionVersion::format)
                        .collect(joining(","));
        return new Call(
                Verb.WRITE,
                file,
                former.map(DefinitionCopy::digest).orElse("") + "\n" + list + "\n" + text);
    }

    @Override
    public String toString() {
        return digest;
    }
}
