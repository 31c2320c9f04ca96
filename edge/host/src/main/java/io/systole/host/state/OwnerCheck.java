package io.systole.host.state;

import static java.nio.file.attribute.PosixFilePermission.GROUP_WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_WRITE;

import java.io.IOException;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Refuses a directory that anybody but root can write to. Thread-safe.
///
/// On NFS with `root_squash`, root's files belong to another user, and only creating a file shows to which. An instance
/// remembers those users, so that a periodic check writes nothing.
final class OwnerCheck {
    private final Set<String> squashedUsers = ConcurrentHashMap.newKeySet();

    void requirePrivate(GuardedDirectory directory) throws IOException {
        PosixFileAttributes attributes = directory.attributes();
        if (attributes.permissions().contains(GROUP_WRITE)
                || attributes.permissions().contains(OTHERS_WRITE))
            throw new IOException(
                    "other users can write to %1$s; run chmod 700 %1$s"
                            .formatted(directory.path()));
        String owner = attributes.owner().getName();
        if (GuardedDirectory.isOurs(attributes) || squashedUsers.contains(owner)) return;
        String expected = directory.ownerOfNewFiles();
        if (!owner.equals(expected))
            throw new IOException(
                    "%s belongs to %s, but root's files there belong to %s"
                            .formatted(directory.path(), owner, expected));
        squashedUsers.add(owner);
    }
}
