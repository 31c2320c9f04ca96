package io.systole.control.diagnosis;

import io.systole.cib.status.HostFact;
import io.systole.control.migration.PrecheckPolicy;
import io.systole.control.report.HostPlatform;
import io.systole.control.report.MigrationProblem;
import io.systole.model.NameList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;

/// Reports for `systole doctor` the guests that can't migrate to a host, because its processor or QEMU differs.
final class PlatformDiagnostic {
    private PlatformDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        var alike = new LinkedHashMap<List<Object>, List<MigrationProblem>>();
        for (String vm : PrecheckPolicy.vms(cluster.snapshot().cib()))
            cluster.snapshot()
                    .observe()
                    .unfitTargets(vm)
                    .forEach((host, defects) -> {
                        for (HostFact.Unfit it : defects)
                            if (it.defect().endsWithBoot()
                                    && it.defect() != HostFact.Defect.NOT_COMPARED)
                                alike.computeIfAbsent(
                                                List.of(host, it.defect()), _ -> new ArrayList<>())
                                        .add(MigrationProblem.of(host, it));
                    });
        var platforms = List.copyOf(HostPlatform.all(cluster.document()).values());
        for (List<MigrationProblem> problems : alike.values()) {
            MigrationProblem first = problems.getFirst();
            List<String> others =
                    problems.stream().skip(1).map(MigrationProblem::resource).toList();
            found.accept(
                    new Finding(
                            Finding.Severity.WARNING,
                            first.sentence()
                                    + (others.isEmpty()
                                            ? ""
                                            : " Nor can %s.".formatted(NameList.and(others))),
                            first.kind() == MigrationProblem.Kind.MACHINE_TYPE
                                    ? first.advice()
                                            + " Until then, a VM whose definition names this type can't start there either."
                                    : processorAdvice(platforms)));
        }
    }

    private static String processorAdvice(List<HostPlatform> platforms) {
        if (platforms.stream()
                        .map(HostPlatform::vendor)
                        .filter(it -> !it.isEmpty())
                        .distinct()
                        .count()
                > 1)
            return "No model makes a migration between processors of different vendors safe. Keep each VM on hosts of one vendor.";
        return platforms.stream()
                .flatMap(it -> it.models().stream())
                .filter(model ->
                        platforms.stream()
                                .allMatch(
                                        it -> it.models().isEmpty() || it.models().contains(model)))
                .findFirst()
                .map(
                        "All hosts that are online can run the model %1$s. Put <cpu mode='custom'><model>%1$s</model></cpu> into the definitions (`systole edit`), and restart the VMs. `virsh hypervisor-cpu-baseline` finds further common features."
                                ::formatted)
                .orElse(
                        "Boot such VMs on the host with the oldest processor, or hide the features in their definitions.");
    }
}
