package io.systole.host.xen;

import io.systole.control.load.LoadMeter;
import io.systole.control.report.LoadReport;
import io.systole.control.xen.XenDomain;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the CPU and memory counters of a Xen host and its guests from `xl`. Xen does not report how long a guest has waited for
/// a core.
public final class XenLoad {
    private static final Pattern ROW =
            Pattern.compile("(?m)^(\\S+) +(\\d{1,9}) +(\\d{1,12}) +\\d+ +\\S{6} +(\\d+\\.\\d+)$");

    private XenLoad() {}

    /// @param resources the resource ids, by domain name
    /// @param dom0Uses how much of its memory Domain-0 uses, in MiB
    public static LoadMeter.Sample sample(Instant now, Map<String, String> resources, long dom0Uses)
            throws IOException {
        return parse(Xl.ofThisHost().load(), now, resources, dom0Uses);
    }

    static LoadMeter.Sample parse(
            String text, Instant now, Map<String, String> resources, long dom0Uses)
            throws IOException {
        // Without the boot option dom0_mem, Domain-0 has all memory, and gives it to the guests on
        // demand.
        boolean isDom0Fixed = text.contains("dom0_mem=");
        var vms = new TreeMap<String, LoadMeter.Counter>();
        double otherSeconds = 0;
        long otherMemory = 0;
        for (MatchResult row : ROW.matcher(text).results().toList()) {
            var counter =
                    new LoadMeter.Counter(
                            Double.parseDouble(row.group(4)), Long.parseLong(row.group(3)));
            String resource = resources.get(row.group(1));
            if (resource != null) vms.put(resource, counter);
            // Skip the extra domain of a migration: its guest is counted on the other host.
            else if (XenDomain.guest(row.group(1)).equals(row.group(1))) {
                otherSeconds += counter.cpuSeconds();
                otherMemory +=
                        row.group(2).equals("0") && !isDom0Fixed ? dom0Uses : counter.memory();
            }
        }
        var capacity =
                new LoadReport.Amount(
                        (double) number(text, "nr_cpus"), number(text, "total_memory"));
        return new LoadMeter.Sample(
                now, capacity, new LoadMeter.Counter(otherSeconds, otherMemory), vms);
    }

    private static long number(String text, String name) throws IOException {
        var line = Pattern.compile("(?m)^" + name + " *: (\\d{1,12})$").matcher(text);
        if (!line.find()) throw new IOException("`xl info` does not report " + name);
        return Long.parseLong(line.group(1));
    }
}
