package io.systole.hosts.domain;

import static io.systole.hosts.cluster.Await.atMost;
import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.WriteJudge;
import io.systole.hosts.machine.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// A libvirt guest that counts on its disk: what backup tools do to it, and what it has lost.
///
/// All that is known of it comes from its serial port, its QEMU, its swtpm and libvirt.
///
/// | the guest's name | what it has | what must hold after each boot |
/// |---|---|---|
/// | `writer…` | a counter on its disk, written, flushed and then printed | no number is printed twice |
/// | with `-tpm` | an emulated TPM | the state of its running swtpm has the same endorsement key |
/// | with `-files` | a linked clone and a second disk, both with ext2; it counts in `/counter` | each backup restores both file systems |
/// | with `-uefi` | UEFI variables, in which each boot leaves a mark. Its firmware is still the BIOS | the file that its QEMU has open has all earlier marks |
public final class WritingGuest {
    private final Cluster cluster;
    private final String name;
    private final WriteJudge writes;
    private final String uuid;
    private final Set<String> marks = new TreeSet<>();
    private String tpm;
    private int images;

    /// The guest has just been started for the first time.
    private WritingGuest(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.writes = new WriteJudge(cluster.shared(), name);
        untilWrites();
        uuid = virsh("domuuid " + name);
        tpm = tpmIdentity();
        marks.addAll(variableMarks());
        if (tpm.startsWith("no key") || marks.isEmpty() == name.contains("-uefi"))
            throw new IllegalStateException(
                    "%s begins with the TPM '%s' and the marks %s".formatted(name, tpm, marks));
    }

    /// Makes a guest, and starts it with libvirt alone. `make-guest` says what its name means.
    public static WritingGuest define(Cluster cluster, String name, Host host) {
        host.run(
                "make-guest %1$s && virsh define /shared/%1$s.xml && virsh start %1$s"
                        .formatted(name));
        return new WritingGuest(cluster, name);
    }

    public String name() {
        return name;
    }

    /// Where it has last written.
    public Host host() {
        return cluster.host(writes.host());
    }

    /// The number of its present or last boot.
    public int boot() {
        return writes.boot();
    }

    /// How many writes it has told in its life.
    public long writes() {
        return writes.ticks();
    }

    /// Waits until it has made some more writes.
    public void untilWrites() {
        long before = writes();
        until(name + " runs", () -> writes() > before + 2);
    }

    public boolean writesWithin(Duration time) {
        long before = writes();
        return atMost(time, () -> writes() > before + 2);
    }

    /// Waits until it runs, and returns what it has lost since the former call: writes, its TPM, or UEFI variables.
    public List<String> losses() {
        var losses = new ArrayList<>(lostWrites());
        losses.addAll(lostState());
        return losses;
    }

    public List<String> lostWrites() {
        untilWrites();
        return lostWritesSoFar();
    }

    /// Does not wait.
    public List<String> lostWritesSoFar() {
        return writes.takeLosses();
    }

    public List<String> lostState() {
        untilWrites();
        var losses = new ArrayList<String>();
        String identity = tpmIdentity();
        if (!identity.equals(tpm))
            losses.add("%s has another TPM: %s instead of %s".formatted(name, identity, tpm));
        tpm = identity;
        List<String> found = variableMarks();
        if (!found.containsAll(marks))
            losses.add(
                    "%s has lost UEFI variables: they have the marks of the boots %s, and had %s"
                            .formatted(name, found, marks));
        marks.clear();
        marks.addAll(found);
        return losses;
    }

    private String tpmIdentity() {
        return name.contains("-tpm") ? host().run("tpm-identity " + uuid) : "";
    }

    /// Lists the boots that have left their mark in the second flash chip of the guest's QEMU.
    private List<String> variableMarks() {
        if (!name.contains("-uefi")) return List.of();
        String script =
                """
                file=$(find /proc/"$(cat /run/libvirt/qemu/%s.pid)"/fd -lname '*VARS*' | head -n 1)
                od -A n -v -t u1 -w1 -j 4097 -N 4096 "$file" | awk '$1 == 66 { print NR }'
                """
                        .formatted(name);
        return host().run(script).lines().toList();
    }

    /// Gives Systole the time to write a copy of the guest's state after the last change of its UEFI variables.
    public void allowToSaveVariables() {
        if (!name.contains("-uefi")) return;
        String newer =
                "find /vms/systole-state/%s -type f -cnewer /var/lib/libvirt/qemu/nvram/%s_VARS.fd | grep -q ."
                        .formatted(uuid, name);
        atMost(DomainCluster.PATIENCE, () -> host().attempt(newer).succeeded());
    }

    /// Deletes what it has left on a former host, so that this is like one on which it has never run.
    public void deleteStateOn(Host host) {
        host.run(
                "rm -rf /var/lib/libvirt/swtpm/%s /var/lib/libvirt/qemu/nvram/%s_VARS.fd"
                        .formatted(uuid, name));
    }

    /// Runs `virsh` on its host.
    public String virsh(String arguments) {
        return host().run("virsh --quiet " + arguments);
    }

    /// The image that it writes to, followed by the backing files.
    public List<String> images() {
        return DomainText.images(virsh("dumpxml " + name));
    }

    /// Takes an external snapshot, and returns the overlay.
    public String snapshot() {
        String overlay = newImage("qcow2");
        virsh(
                "snapshot-create-as %s backup --disk-only --no-metadata --diskspec hda,file=%s"
                        .formatted(name, overlay));
        return overlay;
    }

    /// Commits all overlays, pivots to the base image and returns that.
    public String commit() {
        String base = images().getLast();
        virsh("blockcommit %s hda --active --wait".formatted(name));
        pivot();
        return base;
    }

    /// Copies its disk to a new image, pivots to that and returns it.
    ///
    /// @param extension `qcow2`, or `img` for a raw image
    public String copy(String extension) {
        String image = newImage(extension);
        virsh(
                "blockcopy %s hda %s --format %s --wait --transient-job"
                        .formatted(name, image, DomainText.format(image)));
        // libvirt does not take this storage for shared, so the source of a migration gives the
        // image back to root. QEMU must still be able to open it for a snapshot.
        host().run("chmod a+r " + image);
        pivot();
        return image;
    }

    /// Pauses the guest meanwhile. QEMU 7.2 can abort if a guest writes to an IDE disk during the pivot, with a failed assertion
    /// in `bdrv_co_write_req_prepare`.
    private void pivot() {
        host().run(
                        "virsh suspend %1$s && virsh blockjob %1$s hda --pivot && virsh resume %1$s"
                                .formatted(name));
    }

    /// Deletes those of these images that it no longer uses.
    public void deleteUnused(List<String> former) {
        var unused = new ArrayList<>(former);
        unused.removeAll(images());
        host().run("rm " + String.join(" ", unused));
    }

    private String newImage(String extension) {
        return "/vms/%s.%d.%s".formatted(name, ++images, extension);
    }

    /// The file from which the cluster starts it.
    public String definition() {
        return "%s/%s.xml".formatted(DomainCluster.DEFINITIONS, name);
    }

    /// A host's copy of that file; empty if it has none.
    public String definitionOn(Host host) {
        return host.attempt("cat %s 2>/dev/null".formatted(definition())).output();
    }

    /// The image that this host would start it on; empty if it has no definition.
    public String definedImage(Host host) {
        return DomainText.images(definitionOn(host)).stream().findFirst().orElse("");
    }

    @Override
    public String toString() {
        return name;
    }
}
