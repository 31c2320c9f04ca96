package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.DefaultStickiness;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.guest.definition.Definition;
import io.systole.model.AgentName;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.Policy;
import io.systole.model.Task;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A setting of VM resources that may cost a restart.
sealed interface VmSettingRisk extends Risk {

    /// Describes a risk of several VMs, with the fix for the first.
    static Description ofVms(List<String> vms, String what, String why, NextStep fix) {
        String others =
                " The command is for %s; the others need the same.".formatted(vms.getFirst());
        return new Description(
                what.replace("{}", NameList.and(vms)), vms.size() == 1 ? why : why + others, fix);
    }

    /// A stickiness that a rule changes by the clock is meant to be 0 at times.
    record NoStickiness(List<String> subjects) implements VmSettingRisk {
        private static final String NAME = "resource-stickiness";

        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(it ->
                            cluster.meta(it, NAME).orElse("0").equals("0")
                                    && cluster.observed().clockRule(it, NAME).isEmpty()),
                    NoStickiness::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String what = "nothing keeps {} on the current host (resource-stickiness is 0)";
            String why = "VMs move whenever a host returns, just to even out their number.";
            boolean isDefault =
                    subjects.size() > 1
                            && subjects.stream().allMatch(it -> cluster.meta(it, NAME).isEmpty());
            return isDefault
                    ? new Description(
                            what.replace("{}", NameList.and(subjects)),
                            why,
                            cluster.checked(
                                    it -> it.resourceDefault(NAME, DefaultStickiness.USUAL)))
                    : ofVms(
                            subjects,
                            what,
                            why,
                            cluster.checked(it ->
                                    it.meta(subjects.getFirst(), NAME, DefaultStickiness.USUAL)));
        }
    }

    record Unmanaged(List<String> subjects) implements VmSettingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(it -> !ResourceSettings.isManaged(cluster.document(), it)),
                    Unmanaged::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return ofVms(
                    subjects,
                    "the cluster only observes {} (is-managed=false)",
                    "It is not started again when it fails.",
                    cluster.checked(it -> it.meta(subjects.getFirst(), "is-managed", "true")));
        }
    }

    /// Whether each monitor writes the running guest's definition to the file that the parameters name. `on-change=keep`
    /// runs a monitor with the new parameters, which would then overwrite the new file.
    private static boolean overwritesDefinition(String vm, AssessedCluster cluster) {
        return cluster.parameters(vm)
                .anyMatch(cluster.observed().agent(vm).orElseThrow()::overwritesDefinition);
    }

    private static boolean hasOnChange(String vm, String value, AssessedCluster cluster) {
        return cluster.snapshot().policy() != Policy.PACEMAKER
                && cluster.meta(vm, "on-change").orElse("").equalsIgnoreCase(value);
    }

    record KeepWithoutEffect(List<String> subjects) implements VmSettingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(it ->
                            hasOnChange(it, "keep", cluster) && overwritesDefinition(it, cluster)),
                    KeepWithoutEffect::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return ofVms(
                    subjects,
                    "on-change=keep has no effect on {}: a changed parameter reboots the VM",
                    "With save_config_on_stop or sync_config_on_stop, checking a new config file would overwrite it.",
                    cluster.checked(it -> it.meta(subjects.getFirst(), "on-change", "restart")));
        }
    }

    record RebootOnChange(List<String> subjects) implements VmSettingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(it ->
                            hasOnChange(it, "", cluster) && !overwritesDefinition(it, cluster)),
                    RebootOnChange::new);
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            return ofVms(
                    subjects,
                    "any change of a parameter reboots {} (on-change is not set)",
                    "With on-change=keep a VM keeps running if its host finds it with the new parameters; on-change=restart silences this suggestion.",
                    cluster.checked(it -> it.meta(subjects.getFirst(), "on-change", "keep")));
        }
    }

    /// VMs that share a group, which is often meant only to keep the configuration tidy.
    record Grouped(String group, List<String> subjects) implements VmSettingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            var vms = new HashSet<>(cluster.guests(_ -> true));
            return Dependencies.of(cluster.snapshot().cib()).groups().stream()
                    .filter(it -> cluster.meta(it.id(), "ordered").isEmpty())
                    .map(it ->
                            new Grouped(
                                    it.id(), it.members().stream().filter(vms::contains).toList()))
                    .flatMap(it -> Risk.when(it.subjects().size() > 1, it));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String later = NameList.and(subjects.subList(1, subjects.size()));
            return new Description(
                    "the group %s makes %s depend on %s, and reboot with it"
                            .formatted(group, later, subjects.getFirst()),
                    "Each member needs those before it, on the same host. If the VMs are independent, take them out of the group; ordered=true on the group silences this suggestion.");
        }
    }

    /// Returns the parameters on each host, if the VM's agent is `VirtualDomain` or `Xen`.
    private static Stream<Map<String, String>> agentParameters(String vm, AssessedCluster cluster) {
        return cluster.observed().agent(vm).filter(AgentName::isLibvirtOrXen).stream()
                .flatMap(_ -> cluster.parameters(vm));
    }

    record DefinedInLibvirt(List<String> subjects) implements VmSettingRisk {
        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(it -> directories(it, cluster).findAny().isPresent()),
                    DefinedInLibvirt::new);
        }

        private static Stream<String> directories(String vm, AssessedCluster cluster) {
            return agentParameters(vm, cluster)
                    .map(it -> it.getOrDefault("config", ""))
                    .filter(it -> it.matches(Definition.LIBVIRT_FILES))
                    .map(it -> it.replaceFirst("[^/]*$", ""));
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            var places =
                    subjects.stream().flatMap(it -> directories(it, cluster)).distinct().toList();
            return new Description(
                    Description.subject(subjects, "is", "are")
                            + " defined in %s, which belongs to libvirt"
                                    .formatted(NameList.and(places)),
                    "The agent undefines the domain, and libvirt then removes that file: a later start can fail. Copy it to another directory on each host, and change the parameter config. With on-change=keep that needs no restart.");
        }
    }

    record ShortStop(List<String> subjects) implements VmSettingRisk {
        private static final Duration SHORTEST = Duration.ofSeconds(60);
        private static final Duration ADVISED = Duration.ofMinutes(3);

        static Stream<Risk> find(AssessedCluster cluster) {
            return Risk.ifAny(
                    cluster.guests(it ->
                            cluster.observed().timeout(it, Task.STOP).compareTo(SHORTEST) < 0
                                    && agentParameters(it, cluster)
                                            .anyMatch(ShortStop::waitsForShutdown)),
                    ShortStop::new);
        }

        /// Whether the stop timeout determines how long the guest has to shut down.
        private static boolean waitsForShutdown(Map<String, String> parameters) {
            return !LenientParser.isTrue(parameters.getOrDefault("force_stop", ""))
                    && !parameters.containsKey("shutdown_timeout");
        }

        @Override
        public Description describe(AssessedCluster cluster) {
            String vm = subjects.getFirst();
            return ofVms(
                    subjects,
                    "the stop timeout of {} is only %d s"
                            .formatted(cluster.observed().timeout(vm, Task.STOP).toSeconds()),
                    "The agent destroys a guest that is still shutting down, and a stop that times out fences the host.",
                    cluster.checked(it ->
                            it.timeout(
                                    vm, Task.STOP, cluster.operationId(vm, Task.STOP), ADVISED)));
        }
    }
}
