package io.systole.host.state;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Optional;

/// The owner, group and mode of a file, by name, because hosts may number their users differently.
///
/// @param mode such as `rw-------`
record FileAccess(String owner, String group, String mode) {
    /// Reads a file's access, without the permissions to execute.
    static FileAccess of(PosixFileAttributes file) {
        return new FileAccess(
                file.owner().getName(),
                file.group().getName(),
                PosixFilePermissions.toString(file.permissions()).replace('x', '-'));
    }

    /// Parses the result of [#format]. Returns empty for other text, and if this host lacks the user or the group.
    static Optional<FileAccess> parse(String text) throws IOException {
        if (!text.matches("[^:]+:[^:]+:([r-][w-]-){3}")) return Optional.empty();
        String[] fields = text.split(":", -1);
        var names = FileSystems.getDefault().getUserPrincipalLookupService();
        try {
            names.lookupPrincipalByName(fields[0]);
            names.lookupPrincipalByGroupName(fields[1]);
        } catch (UserPrincipalNotFoundException unknown) {
            return Optional.empty();
        }
        return Optional.of(new FileAccess(fields[0], fields[1], fields[2]));
    }

    String format() {
        return String.join(":", owner, group, mode);
    }

    FileAccess forOwnerOnly() {
        return new FileAccess(owner, group, "rw-------");
    }

    void applyTo(PosixFileAttributeView file) throws IOException {
        var names = FileSystems.getDefault().getUserPrincipalLookupService();
        file.setPermissions(PosixFilePermissions.fromString(mode));
        file.setGroup(names.lookupPrincipalByGroupName(group));
        file.setOwner(names.lookupPrincipalByName(owner));
    }
}
