package io.systole.hosts.cluster;

import io.systole.hosts.machine.Hosts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// What tests need on their hosts: programs or files, and the Debian packages that provide them.
public enum Software {
    /// What every host needs.
    CLUSTER(
            "corosync pacemakerd cibadmin ocf-tester ip ping fuser modprobe pkill python3",
            "corosync pacemaker pacemaker-cli-utils resource-agents iproute2 iputils-ping psmisc kmod procps python3"),
    /// A guest's boot sector is compiled on its host.
    GUESTS("qemu-system-x86_64 gcc", "qemu-system-x86 gcc"),
    LIBVIRT(
            "libvirtd virsh dbus-daemon pkaction /usr/share/locale/de/LC_MESSAGES/libvirt.mo",
            "libvirt-daemon libvirt-daemon-driver-qemu libvirt-clients libvirt-l10n dbus polkitd"),
    /// Snapshots, emulated TPMs and UEFI variables.
    GUEST_STATE(
            "qemu-img swtpm swtpm_setup /usr/share/OVMF/OVMF_VARS_4M.fd",
            "qemu-utils swtpm swtpm-tools ovmf"),
    /// Storage that hangs, or on which root is nobody.
    FUSE("bindfs", "bindfs"),
    IPMI("fence_ipmilan ipmi_sim ipmitool", "fence-agents openipmi ipmitool"),
    /// With what the manual's tasks need beside it.
    PCS("pcs corosync-qnetd corosync-qdevice nft", "pcs corosync-qnetd corosync-qdevice nftables"),
    SYSTEMD("systemctl systemd-socket-activate", "systemd"),
    NUT("upsmon upsd", "nut-client nut-server"),
    CURL("curl", "curl"),
    ANSIBLE("ansible-playbook /usr/lib/python3/dist-packages/apt", "ansible-core python3-apt"),
    GIT("git", "git"),
    BACKUPS("virtnbdbackup virtnbdrestore mke2fs debugfs e2fsck", "virtnbdbackup e2fsprogs"),
    MARIADB("mariadbd mariadb", "mariadb-server-core mariadb-client-core"),
    DPKG("dpkg", "dpkg"),
    RPM("rpm rpmbuild", "rpm"),
    PROCESSOR_EMULATOR("qemu-x86_64", "qemu-user");

    private final String programs;
    private final String packages;

    Software(String programs, String packages) {
        this.programs = programs;
        this.packages = packages;
    }

    List<String> packages() {
        return List.of(packages.split(" "));
    }

    boolean isInstalled() {
        return Stream.of(programs.split(" ")).allMatch(Software::isInstalled);
    }

    private static boolean isInstalled(String program) {
        if (program.startsWith("/")) return Files.exists(Path.of(Hosts.tree() + program));
        return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
                .anyMatch(directory ->
                        Files.isExecutable(Path.of(Hosts.tree() + directory, program)));
    }
}
