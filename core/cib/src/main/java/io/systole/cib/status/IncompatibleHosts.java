package io.systole.cib.status;

import io.systole.model.NodeName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/// The hosts whose processor or QEMU lacks something that a running guest uses. The VM's host keeps them in a meta-attribute, so that
/// they are known when such a host joins: `kvm2 cpu-features avx2, bmi1|kvm3 machine-type pc-q35-8.2`.
public record IncompatibleHosts(Map<NodeName, HostFact.Unfit> defects) {
    public static final String ATTRIBUTE = "systole-incompatible-hosts";

    /// The meta-attribute with the features that the guest did not get when it booted: `TIME avx2,bmi1`.
    public static final String UNUSED_FEATURES = "systole-unused-cpu-features";

    /// The transient node attribute with what a host offers.
    public static final String PLATFORM = "#systole-platform";

    /// The permanent node attribute with what a host offers. Only one that lacks something has it, for the guests that boot while it is away.
    public static final String SAVED_PLATFORM = "systole-platform";

    /// The time that a host gets to compare its guests, after one of them or another host has booted.
    public static final Duration COMPARISON = Duration.ofSeconds(10);

    /// The entries have the form of [HostFact]s, with the host in place of the VM.
    public static IncompatibleHosts parse(String vm, String value) {
        var defects = new LinkedHashMap<NodeName, HostFact.Unfit>();
        for (HostFact fact : HostFact.parse(value))
            if (fact instanceof HostFact.Unfit(var host, var defect, var subject)
                    && defect.endsWithBoot())
                defects.put(new NodeName(host), new HostFact.Unfit(vm, defect, subject));
        return new IncompatibleHosts(defects);
    }

    public String format() {
        return HostFact.format(
                defects.entrySet().stream()
                        .map(it ->
                                new HostFact.Unfit(
                                        it.getKey().value(),
                                        it.getValue().defect(),
                                        it.getValue().subject()))
                        .toList());
    }
}
