package io.systole.host.protocol;

import io.systole.control.cluster.load.LoadMeter.Counter;
import io.systole.control.cluster.report.LoadReport.Amount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The counters of processor time and memory that this host's hypervisor keeps.
///
/// @param machine present under Xen, where `/proc` shows only Domain-0
public record HypervisorLoad(List<Vm> vms, Optional<Machine> machine) {
    public static final HypervisorLoad NONE = new HypervisorLoad(List.of(), Optional.empty());

    /// The counters of a VM of the cluster.
    ///
    /// @param resident how much of the memory in `/proc/meminfo` it uses, in MiB
    public record Vm(String resource, String domain, Counter counter, long resident) {}

    /// The whole physical host.
    ///
    /// @param other            what Domain-0 and the guests outside the cluster use
    /// @param lacksOwnMemory whether `other` leaves out the memory of Domain-0, which has all that no guest needs
    public record Machine(Amount capacity, Counter other, boolean lacksOwnMemory) {}

    /// Returns a line `vm CPU MEMORY RESIDENT RESOURCE DOMAIN` for each VM, and under Xen a line `machine CPU MEMORY CORES
    /// TOTAL-MEMORY LACKS-OWN-MEMORY`. [#parse] reads them.
    public List<String> format() {
        var lines = new ArrayList<String>();
        for (Vm it : vms)
            lines.add(
                    "vm %s %s %s %s"
                            .formatted(format(it.counter), it.resident, it.resource, it.domain));
        machine.ifPresent(it ->
                lines.add(
                        "machine %s %s %s %s"
                                .formatted(
                                        format(it.other),
                                        it.capacity.cores(),
                                        it.capacity.memory(),
                                        it.lacksOwnMemory)));
        return lines;
    }

    private static String format(Counter counter) {
        return counter.cpuSeconds() + " " + counter.memory();
    }

    public static HypervisorLoad parse(List<String> lines) {
        var vms = new ArrayList<Vm>();
        Optional<Machine> machine = Optional.empty();
        for (String line : lines) {
            String[] words = line.split(" ", 6);
            var counter = new Counter(Double.parseDouble(words[1]), Long.parseLong(words[2]));
            if (words[0].equals("vm"))
                vms.add(new Vm(words[4], words[5], counter, Long.parseLong(words[3])));
            else {
                var capacity = new Amount(Double.parseDouble(words[3]), Long.parseLong(words[4]));
                machine =
                        Optional.of(new Machine(capacity, counter, Boolean.parseBoolean(words[5])));
            }
        }
        return new HypervisorLoad(vms, machine);
    }
}
