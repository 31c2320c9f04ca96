package io.systole.control.definition;

import java.util.List;

/// A domain XML or a file for `xl create`, and what the cluster must know of it.
///
/// @param text     as written. It may hold passwords
/// @param uuid     empty if it has none
/// @param memory   in MiB
/// @param warnings as sentences
public record Definition(
        Kind kind,
        String text,
        String name,
        String uuid,
        long memory,
        int cpus,
        List<Disk> disks,
        List<String> warnings)
        implements Parsed {

    public enum Kind {
        LIBVIRT("VirtualDomain", "config", "/etc/libvirt/cluster", ".xml"),
        XEN("Xen", "xmfile", "/etc/xen", ".cfg");

        public final String agent;

        /// The agent's parameter for the path of the definition.
        public final String parameter;

        public final String usualDirectory;
        public final String extension;

        Kind(String agent, String parameter, String usualDirectory, String extension) {
            this.agent = agent;
            this.parameter = parameter;
            this.usualDirectory = usualDirectory;
            this.extension = extension;
        }

        public static Kind of(String text) {
            return text.stripLeading().startsWith("<") ? LIBVIRT : XEN;
        }
    }

    /// A file or device that the guest needs on its host.
    ///
    /// @param source     an absolute path, or `POOL/VOLUME`
    /// @param isWritable if not, each host may have a copy of its own
    public record Disk(String source, boolean isWritable) {}

    public static Parsed parse(Kind kind, String text) {
        int undecoded = text.indexOf('\uFFFD');
        if (undecoded >= 0) return new Invalid(lineAt(text, undecoded), "this is not UTF-8");
        return switch (kind) {
            case LIBVIRT -> DomainXml.parse(text);
            case XEN -> XenConfig.parse(text);
        };
    }

    /// The agents pass the name unquoted through a shell, and the hypervisors take a number for an id.
    public static boolean isUsableName(String name) {
        return name.matches("[\\p{L}\\w][\\p{L}\\w.+@:-]*") && !name.matches("\\d+");
    }

    static int lineAt(String text, int index) {
        return 1 + (int) text.chars().limit(index).filter(it -> it == '\n').count();
    }

    @Override
    public String toString() {
        return name;
    }
}
