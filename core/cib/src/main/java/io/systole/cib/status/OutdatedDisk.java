package io.systole.cib.status;

import static java.util.stream.Collectors.joining;

import io.systole.model.ForeignText;
import java.util.List;
import java.util.stream.Stream;

/// A disk for which the VM's definition names one image while the guest writes to another, as after a disk snapshot. Such disks
/// are stored in the meta-attribute [#ATTRIBUTE], which survives the loss of the VM's host. The format is `TARGET DEFINED USED`,
/// with `|` between disks.
///
/// @param target  the device in the guest, such as `vda`
/// @param defined the image that the definition names
/// @param used    the image that has the guest's latest data
/// @param isCertain false if the guest only may have switched to `used`, as to the destination of a block job. Its entry ends with `?`
public record OutdatedDisk(String target, String defined, String used, boolean isCertain) {
    public static final String ATTRIBUTE = "systole-outdated-disks";

    public OutdatedDisk(String target, String defined, String used) {
        this(target, defined, used, /* isCertain= */ true);
    }

    /// Parses the meta-attribute, and skips malformed entries.
    public static List<OutdatedDisk> parse(String value) {
        return Stream.of(value.split("\\|", -1))
                .map(it -> it.split(" ", -1))
                .filter(words -> words.length >= 3)
                .map(words ->
                        new OutdatedDisk(
                                decode(words[0]),
                                decode(words[1]),
                                decode(words[2]),
                                words.length == 3))
                .toList();
    }

    public static String format(List<OutdatedDisk> disks) {
        return disks.stream()
                .map(it ->
                        encode(it.target)
                                + " "
                                + encode(it.defined)
                                + " "
                                + encode(it.used)
                                + (it.isCertain ? "" : " ?"))
                .collect(joining("|"));
    }

    private static String encode(String text) {
        return text.replace("%", "%25").replace(" ", "%20").replace("|", "%7C");
    }

    private static String decode(String word) {
        return word.replace("%7C", "|").replace("%20", " ").replace("%25", "%");
    }

    /// Describes the problem as a clause about the VM.
    public String describe() {
        return "its definition names %s for the disk %s, but its latest data %s in %s"
                .formatted(defined, target, isCertain ? "is" : "may be", used)
                .transform(ForeignText::plain);
    }
}
