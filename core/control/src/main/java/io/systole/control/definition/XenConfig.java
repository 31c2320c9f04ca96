package io.systole.control.definition;

import io.systole.control.definition.Definition.Disk;
import io.systole.control.definition.Parsed.Invalid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a file for `xl create`: settings whose values are strings, numbers or lists, as in xl.cfg(5).
final class XenConfig {
    private static final String STRING = "\"(?:[^\"\\\\\\n]|\\\\.)*+\"|'(?:[^'\\\\\\n]|\\\\.)*+'";
    private static final String ATOM = STRING + "|\\d[\\da-fx]*+";
    private static final String ITEMS = ATOM + "|[\\s,]|#.*+";
    private static final Pattern GAP = Pattern.compile("(?:[\\s;]|#.*+)*+");
    private static final Pattern SETTING =
            Pattern.compile(
                    "([a-z][\\w.]*+)[ \\t]*\\+?=[ \\t]*(%1$s|\\[(?:%2$s|\\[(?:%2$s)*+])*+])[ \\t\\r]*(?=[;#\\n]|\\z)"
                            .formatted(ATOM, ITEMS));
    private static final Pattern VALUE = Pattern.compile("#.*|" + ATOM);

    /// The path, after `target=` or a prefix such as `phy:`.
    private static final Pattern TARGET =
            Pattern.compile("(?:^|,)\\s*(?:target=)?(?:\\w+:)*(/[^,]*)");

    private static final Pattern READ_ONLY =
            Pattern.compile("(?:^|[,:])\\s*(?:(?:access=)?ro?|(?:devtype=)?cdrom)\\s*(?:,|$)");

    private XenConfig() {}

    static Parsed parse(String text) {
        var settings = new HashMap<String, List<String>>();
        Matcher next = GAP.matcher(text);
        while (next.usePattern(GAP).lookingAt() && next.end() < text.length()) {
            int start = next.end();
            if (!next.region(start, text.length()).usePattern(SETTING).lookingAt())
                return new Invalid(
                        Definition.lineAt(text, start),
                        "a setting such as name = \"web\", memory = 1024 or disk = [ \"…\" ] is expected");
            if (!next.group().matches("(?s)[\\w.]+\\s*\\+=.*")) settings.remove(next.group(1));
            settings.computeIfAbsent(next.group(1), _ -> new ArrayList<>())
                    .addAll(values(next.group(2)));
            next.region(next.end(), text.length());
        }
        String memory = first(settings, "memory", "");
        String cpus = first(settings, "vcpus", "1");
        if (!memory.matches("\\d{1,12}") || !cpus.matches("\\d{1,6}"))
            return new Invalid(0, "memory must be a number of MiB, and vcpus a number");
        return new Definition(
                Definition.Kind.XEN,
                text,
                first(settings, "name", ""),
                first(settings, "uuid", ""),
                Long.parseLong(memory),
                Integer.parseInt(cpus),
                disks(settings),
                List.of());
    }

    private static List<String> values(String text) {
        return VALUE.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(it -> !it.startsWith("#"))
                .map(it -> it.replaceAll("^[\"']|[\"']$", ""))
                .toList();
    }

    private static String first(Map<String, List<String>> settings, String name, String usual) {
        return settings.getOrDefault(name, List.of()).stream().findFirst().orElse(usual);
    }

    /// Without those that a script provides, such as iSCSI and DRBD.
    private static List<Disk> disks(Map<String, List<String>> settings) {
        var disks = new ArrayList<Disk>();
        for (String disk : settings.getOrDefault("disk", List.of())) {
            Matcher target = TARGET.matcher(disk);
            if (!disk.contains("script=") && target.find())
                disks.add(new Disk(target.group(1).strip(), !READ_ONLY.matcher(disk).find()));
        }
        for (String name : List.of("kernel", "ramdisk"))
            if (first(settings, name, "").startsWith("/"))
                disks.add(new Disk(first(settings, name, ""), false));
        return List.copyOf(disks);
    }
}
