package io.systole.cib.status;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A backup or a block job that libvirt runs for a guest. libvirt refuses to migrate the guest until the job has ended.
///
/// @param disk the disk of a block job, such as `vda`; empty for a backup
public record DiskJob(String domain, Optional<String> disk) {
    /// The names become part of an advised command, so they must be plain words.
    private static final Pattern TEXT =
            Pattern.compile("([\\p{L}\\w][\\p{L}\\w.+@:-]*)(?: (\\w+))?");

    /// Parses `DOMAIN` or `DOMAIN DISK`.
    public static Optional<DiskJob> parse(String text) {
        Matcher words = TEXT.matcher(text);
        return words.matches()
                ? Optional.of(new DiskJob(words.group(1), Optional.ofNullable(words.group(2))))
                : Optional.empty();
    }

    public String format() {
        return domain + disk.map(it -> " " + it).orElse("");
    }

    /// Returns `its backup`, or a phrase such as `the block job on its disk vda`.
    public String describe() {
        return disk.map(it -> "the block job on its disk " + it).orElse("its backup");
    }

    public String abortCommand() {
        return disk.isEmpty()
                ? "virsh domjobabort " + domain
                : "virsh blockjob %s --abort".formatted(format());
    }
}
