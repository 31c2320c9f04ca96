package io.systole.hosts.domain;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads and changes the first disk in a domain's XML, without Systole's reader.
public final class DomainText {
    private static final Pattern DISK = Pattern.compile("(?s)<disk .*?</disk>");
    private static final Pattern SOURCE = Pattern.compile("<source [^>]*file=['\"]([^'\"]+)");

    private DomainText() {}

    /// The image that is written to, followed by its backing files. Empty if the text has no disk.
    static List<String> images(String xml) {
        String disk = DISK.matcher(xml).results().map(MatchResult::group).findFirst().orElse("");
        return SOURCE.matcher(disk).results().map(it -> it.group(1)).toList();
    }

    public static String withImage(String xml, String image) {
        return DISK.matcher(xml)
                .replaceFirst(
                        "<disk type='file' device='disk'><driver name='qemu' type='%s'/><source file='%s'/><target dev='hda' bus='ide'/><boot order='1'/></disk>"
                                .formatted(format(image), image));
    }

    static String format(String image) {
        return image.endsWith(".qcow2") ? "qcow2" : "raw";
    }
}
