package io.systole.control.guest.definition;

import java.util.List;
import java.util.regex.Pattern;

/// What a path resolves to on one host: whether it exists, its kind of storage, and its real names.
///
/// @param type  `block`, `network`, or the type of the file system. A missing file has the type of its directory
/// @param names the path without links; for a device also its names below `/dev`
public record PathLocation(boolean exists, String type, List<String> names) {
    private static final Pattern SHARED =
            Pattern.compile(
                    "network|nfs4?|cifs|smb3|ceph|gfs2|ocfs2|lustre|gpfs|beegfs|virtiofs|9p|fuse\\.(glusterfs|ceph.*|mfs|moosefs|lizardfs)");

    /// The types that all supported versions of libvirt treat as shared storage.
    private static final String SHARED_FOR_LIBVIRT =
            "block|network|nfs4?|cifs|smb3|ceph|gfs2|ocfs2|gpfs|fuse\\.glusterfs";

    /// @param reply to [DomainHosts.Verb#LOCATE]: the type, a space, and a line for each name
    public static PathLocation of(DomainHosts.Reply reply) {
        String[] parts = reply.text().split(" ", 2);
        return new PathLocation(
                reply.isOk(), parts[0], parts.length > 1 ? parts[1].lines().toList() : List.of());
    }

    public boolean isDevice() {
        return type.equals("block");
    }

    public boolean isSharedFileSystem() {
        return isSharedFileSystem(type);
    }

    public static boolean isSharedFileSystem(String type) {
        return SHARED.matcher(type).matches();
    }

    /// Returns whether libvirt treats this as shared storage. If not, it refuses a migration as unsafe.
    public boolean isSharedForLibvirt() {
        return type.matches(SHARED_FOR_LIBVIRT);
    }
}
