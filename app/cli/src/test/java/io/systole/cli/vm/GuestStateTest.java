package io.systole.cli.vm;

import static io.systole.cli.vm.VmCluster.DB;
import static io.systole.cli.vm.VmCluster.HOSTS;
import static io.systole.cli.vm.VmCluster.KILLED;
import static io.systole.cli.vm.VmCluster.xml;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.report.VmFinding.Kind;
import io.systole.control.guest.definition.DomainHosts.Outcome;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.StateCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// TPM state, UEFI variables and the other things that a stop may lose.
@Tag("ci")
class GuestStateTest {
    private static String uefi(String disk) {
        return xml("db", disk)
                .replace(
                        "<devices>",
                        "<os firmware='efi'/><devices><tpm><backend type='emulator'/></tpm>");
    }

    private static VmCluster withLooseUefiGuest() {
        var vms = new VmCluster().withLooseDb();
        vms.hosts.domains.put("kvm2:db", uefi("/srv/vms/db"));
        return vms;
    }

    @Test
    void aRunningUefiGuestIsAddedWithoutAShutdownWhereverTheCommandIsKilled() {
        int step = 0;
        for (boolean wasKilled = true; wasKilled; step++) {
            var vms = withLooseUefiGuest();
            wasKilled = vms.typeAndKill("add db", step) == KILLED;
            boolean isTouched =
                    vms.hosts.files.containsKey("kvm2:" + DB) || !vms.hosts.undefined.isEmpty();
            assertTrue(
                    !isTouched || vms.hosts.savedStates.contains("kvm2:db"),
                    "the state is saved first");
            vms.expect("add db", 0, "db runs on kvm2.");
            String written = vms.hosts.files.getOrDefault("kvm1:" + DB, "");
            assertTrue(
                    written.contains("directory='/srv/vms/systole-state' nvram='yes'")
                            && written.contains("persistent_state='yes'"),
                    written);
            assertEquals(written, vms.hosts.domains.get("kvm2:db"));
            assertEquals(0, vms.stops("db"));
        }
    }

    @Test
    void stateThatCannotBeKeptSafeIsRefused() {
        var vms = withLooseUefiGuest();
        HOSTS.forEach(it -> vms.hosts.files.put(it + ":/dev/vg/db", ""));
        vms.hosts.domains.put("kvm2:db", uefi("/dev/vg/db"));
        vms.expectRefusal(
                "add db",
                12,
                "TPM state and UEFI variables of db can't be kept safe",
                "--state-directory");
        vms.expectRefusal(
                "add db --state-directory /var/state", 12, "/var/state is not on shared storage");
        vms.expectRefusal(
                "add db --state-directory /srv/vms/state --plan",
                10,
                "db starts after store-clone");
        vms.hosts.refusingHook.add("kvm3");
        vms.expectRefusal(
                "add db --state-directory /srv/vms/state", 12, "hook fails on kvm3", "AppArmor");
        vms.expect("add db --force", 0, "Warning: The TPM state");
        assertEquals(
                Set.of(),
                vms.hosts.undefined,
                "libvirt would delete the TPM of a transient domain");
    }

    @Test
    void eachHostTriesTheStateDirectoryBeforeThePlan() {
        var vms = withLooseUefiGuest();
        vms.hosts.stateDirectories.put("kvm1", new Reply(Outcome.FAILED, "root has no access"));
        vms.expectRefusal("add db --plan", 12, "can't be used on kvm1 (root has no access)");
        vms.hosts.stateDirectories.put("kvm1", new Reply(Outcome.OK, "nobody\n"));
        vms.expectRefusal("add db --plan", 12, "root on kvm2 and kvm3, but to nobody on kvm1");
    }

    @Test
    void onlyAVmWithStateBringsTheHook() {
        var plain = new VmCluster().withLooseDb();
        plain.expect("add db", 0);
        assertEquals(List.of(), hooks(plain));
        var uefi = withLooseUefiGuest();
        uefi.expect("add db --plan", 10);
        assertEquals(List.of(), hooks(uefi));
        uefi.expect("add db", 0);
        assertEquals(HOSTS, hooks(uefi));
    }

    private static List<String> hooks(VmCluster vms) {
        return HOSTS.stream()
                .filter(it -> vms.hosts.files.containsKey(it + ":" + StateCopy.HOOK))
                .toList();
    }

    private static VmCluster withChosenFirmware() {
        var vms = withLooseUefiGuest();
        vms.hosts.guests.put(
                "kvm2:db",
                uefi("/srv/vms/db")
                        .replace(
                                "<os firmware='efi'/>",
                                "<uuid>4711</uuid><os><loader type='pflash'>/CODE_2M.fd</loader><nvram template='/VARS_2M.fd'>/var/db.fd</nvram></os><features><smm state='on'/></features>"));
        for (String host : HOSTS)
            for (String code : List.of("/CODE_2M.fd", "/CODE_4M.fd"))
                vms.hosts.files.put(host + ":" + code, "");
        vms.expect("add db", 0);
        return vms;
    }

    @Test
    void theFirmwareThatLibvirtHasChosenIsKept() {
        String written = withChosenFirmware().hosts.files.getOrDefault("kvm1:" + DB, "");
        assertTrue(
                written.contains("/CODE_2M.fd</loader>")
                        && written.contains("<smm ")
                        && !written.contains("firmware="),
                written);
    }

    @Test
    void anotherFirmwareOrTpmVersionNeedsAReset(@TempDir Path directory) throws IOException {
        var vms = withChosenFirmware();
        String defined = vms.hosts.files.getOrDefault("kvm1:" + DB, "");
        Path file = directory.resolve("db.xml");
        String edit = "edit db --file " + file;
        Files.writeString(
                file, defined.replace("type='emulator'", "type='emulator' version='1.2'"));
        vms.expectRefusal(edit + " --force", 12, "has TPM 2.0", "needs TPM 1.2", "--reset-tpm");
        Files.writeString(file, defined.replace("_2M", "_4M"));
        vms.expectRefusal(edit, 12, "--reset-nvram", "--force");
        vms.expectRefusal(edit + " --reset-nvram", 12, "systole stop db");
        vms.expect("stop db --yes", 0);
        vms.expect(edit + " --reset-nvram", 0, "db loses its UEFI variables");
        assertEquals(List.of("nvram"), vms.hosts.resets);
        vms.expect("edit db --sync --reset-tpm", 0, "db loses its TPM state");
        assertEquals(List.of("nvram", "tpm"), vms.hosts.resets);
    }

    @Test
    void onlyFromGuestReplacesTheCopyByAStateThatWasNotRestored() {
        var vms = withChosenFirmware();
        vms.report(Kind.STATE_NOT_RESTORED, "");
        vms.hosts.savedStates.clear();
        vms.expect("edit db --sync", 0);
        assertEquals(List.of(), vms.hosts.savedStates);
        vms.expect("edit db --from-guest", 0, "is replaced by what the running guest has");
        assertEquals(List.of("kvm2:db"), vms.hosts.savedStates);
    }

    @Test
    void theStateOfAStoppedVmIsSoughtOnEachHost() {
        var vms = new VmCluster();
        HOSTS.forEach(it -> vms.hosts.files.put(it + ":" + DB, uefi("/srv/vms/db")));
        vms.expect("stop db --yes", 0);
        vms.expect("edit --sync", 0, "keeps a copy in /srv/vms/systole-state");
        assertEquals(List.of("kvm1:db", "kvm2:db", "kvm3:db"), vms.hosts.savedStates);
    }

    @Test
    void yesIsNoConsentToLoseATpm() {
        var vms = new VmCluster();
        vms.report(Kind.TPM_VOLATILE, "");
        vms.expectRefusal(
                "restart db --yes",
                12,
                "libvirt deletes the TPM state of db when it stops",
                "systole edit db --sync");
        vms.expect("migrate db kvm3 --plan", 10);
        vms.expect("stop db --yes --force", 0, "Warning: db would lose state");
    }

    @Test
    void localStateKeepsAVmFromBootingElsewhere() {
        var vms = new VmCluster();
        vms.report(Kind.STATE_LOCAL, "UEFI variables");
        vms.expectRefusal("relocate db kvm3 --yes", 12, "only kvm2 has the UEFI variables of db");
        vms.expect("restart db --yes", 0, "db runs on kvm2");
    }

    @Test
    void aPlanNamesWhatAStopUndoesAndWhatKeepsAVmFromMigrating() {
        var vms = new VmCluster();
        vms.report(Kind.GUEST_CHANGED, "the disk vdb (/more)");
        vms.report(Kind.SNAPSHOTS, "db");
        vms.expect(
                "restart db --plan",
                11,
                "it has the disk vdb (/more)",
                "systole edit db --from-guest");
        vms.expectRefusal(
                "migrate db kvm3", 12, "libvirt refuses to migrate db while it has snapshots");
    }

    @Test
    void eachDangerEndsTheProtection() {
        for (Kind kind : Kind.values()) {
            var vms = new VmCluster();
            vms.report(kind, "it");
            var finding = new VmFinding("db", Optional.of(VmCluster.KVM2), kind, "it");
            vms.typeAndKill("status", 0);
            assertEquals(
                    kind.isDanger(),
                    Output.shows(vms.output, "At risk: " + finding.describe()),
                    vms.output);
            vms.typeAndKill("doctor", 0);
            assertTrue(Output.shows(vms.output, finding.sentence()), vms.output);
        }
    }
}
