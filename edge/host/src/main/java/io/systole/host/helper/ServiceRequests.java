package io.systole.host.helper;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.GuestNetwork;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.request.service.GuestCondition;
import io.systole.host.check.GuestAgent;
import io.systole.host.check.ServiceProber;
import io.systole.host.driver.GuestDriver;
import io.systole.host.driver.LocalVm;
import io.systole.host.files.DiskProbe;
import io.systole.host.files.FileErrors;
import io.systole.host.network.NetworkDevices;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// The part of the root helper that asks a guest's agent, and looks for what else than the guest would explain its failing check.
///
/// @param root the directory that holds `sys`
record ServiceRequests(Programs programs, Path root, DiskProbe disks) {
    private static final Pattern NETWORK_DISK =
            Pattern.compile("<disk [^>]*type=.network|\\b(rbd|nbd|iscsi):");

    CheckResult checkByAgent(LocalVm vm, ConfiguredVms cluster) {
        if (cluster.check(vm.resource()).isEmpty())
            return vm.definition()
                    .filter(it -> it.text().contains("org.qemu.guest_agent.0"))
                    .flatMap(_ -> vm.driver().agent(vm.domain()))
                    .map(GuestAgent::signOfLife)
                    .orElse(CheckResult.notChecked("no guest agent channel"));
        return cluster.check(vm.resource())
                .filter(it -> it.check() instanceof ServiceCheck.Agent)
                .flatMap(check ->
                        vm.driver()
                                .agent(vm.domain())
                                .map(agent ->
                                        ServiceProber.ofThisHost()
                                                .attempt(
                                                        check.spec(),
                                                        ServiceCheck.LIMIT,
                                                        agent::check)
                                                .join()))
                .orElse(CheckResult.notChecked("it can't be checked by a guest agent"));
    }

    GuestCondition examine(LocalVm vm) throws IOException {
        GuestDriver driver = vm.driver();
        Optional<String> obstacle;
        OptionalLong diskRequests = OptionalLong.empty();
        try {
            obstacle = obstacle(vm);
            Optional<GuestAgent> agent = driver.agent(vm.domain());
            if (obstacle.isEmpty() && agent.isPresent())
                switch (agent.get().state()) {
                    case UNREMARKABLE -> {}
                    case FROZEN ->
                            obstacle = Optional.of("its file systems are frozen, as for a backup");
                    case SILENT -> diskRequests = driver.diskRequests(vm.domain());
                }
        } catch (IOException | ToolException failure) {
            obstacle = GuestCondition.unknown(FileErrors.describe(failure)).obstacle();
        }
        // Last, because it may have rebooted meanwhile.
        return new GuestCondition(driver.bootedBefore(vm.domain()), obstacle, diskRequests);
    }

    private Optional<String> obstacle(LocalVm vm) throws IOException, ToolException {
        Definition defined =
                vm.definition().orElseThrow(() -> new IOException("its definition is invalid"));
        Optional<String> ofDomain = vm.driver().whyNotRunning(vm.domain());
        if (ofDomain.isPresent()) return ofDomain;
        if (vm.driver().diskJob(vm.domain()).isPresent())
            return Optional.of("a backup or a block job is running");
        if (NETWORK_DISK.matcher(defined.text()).find())
            return Optional.of("nothing shows whether its network disk answers");
        for (HostUse it : defined.uses()) {
            if (it.isData() && !disks.answers(vm.driver().path(it.source())))
                return Optional.of("its storage does not answer");
        }
        var devices = new NetworkDevices(programs, root);
        for (GuestNetwork it : defined.networks()) {
            Optional<String> lost = devices.withoutCarrier(it);
            if (lost.isPresent()) return lost.map("its %s has lost its uplink"::formatted);
        }
        return Optional.empty();
    }
}
