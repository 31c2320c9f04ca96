package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import io.systole.control.guest.definition.HostUse.Role;
import io.systole.control.guest.definition.MigrationObstacle.Kind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the files, devices and bridges of the host that a libvirt domain uses, and the obstacles to its live migration.
final class DomainUses {
    static final String HUGE_PAGES = "its huge pages";

    private final Set<HostUse> uses = new LinkedHashSet<>();
    private final Set<MigrationObstacle> obstacles = new LinkedHashSet<>();

    /// Descriptions of what the domain needs from its host, but Systole can't check there.
    private final Set<String> unchecked = new LinkedHashSet<>();

    private final String uuid;

    DomainUses(Element domain, String name, String uuid) {
        this.uuid = uuid;
        domain.children("devices").flatMap(it -> it.children().stream()).forEach(this::device);
        domain.children("os").forEach(os -> boot(os, name, domain.child("bootloader").isPresent()));
        // Not every hypervisor keeps TPM state and UEFI variables in files.
        if (!DomainXml.mayHaveState(domain)) uses.removeIf(HostUse::isState);
        processor(domain);
        if (domain.grandchild("memoryBacking", "hugepages").isPresent()) unchecked.add(HUGE_PAGES);
        if (domain.child("launchSecurity").isPresent())
            obstacle(Kind.SETTING, "encrypted memory (<launchSecurity>)");
        domain.children().stream()
                .filter(it -> it.name().endsWith(":commandline"))
                .forEach(this::noteIfHasPath);
    }

    List<HostUse> uses() {
        return List.copyOf(uses);
    }

    List<MigrationObstacle> obstacles() {
        return List.copyOf(obstacles);
    }

    List<String> unchecked() {
        return List.copyOf(unchecked);
    }

    private void use(Role role, String source) {
        if (!source.isBlank()) uses.add(new HostUse(role, source));
    }

    private void obstacle(Kind kind, String subject) {
        obstacles.add(new MigrationObstacle(kind, subject));
    }

    /// Records a device of the host that is passed through to the guest, which prevents live migration.
    private void passedThrough(Element device) {
        obstacle(Kind.HOST_DEVICE, tag(device));
    }

    private static String tag(Element element) {
        return "<"
                + element.name()
                + element.attribute("type").map(" type='%s'"::formatted).orElse("")
                + ">";
    }

    private static String value(Element parent, String child, String attribute) {
        return parent.child(child).flatMap(it -> it.attribute(attribute)).orElse("");
    }

    private void device(Element device) {
        String type = device.attribute("type", "");
        secrets(device);
        switch (device.name()) {
            case "disk" -> disk(device);
            case "filesystem" -> sharedDirectory(device);
            case "interface" -> network(device);
            case "tpm" -> tpm(device);
            case "hostdev" -> {
                if (value(device, "source", "startupPolicy").equals("optional"))
                    obstacle(Kind.POSSIBLE, "an optional device of its host");
                else passedThrough(device);
                // A writable SCSI device is a disk that only this host has.
                if (type.equals("scsi") && device.child("readonly").isEmpty())
                    DomainXml.below(device, "source", "adapter")
                            .forEach(it ->
                                    use(Role.HOST_DISK, "disk at " + it.attribute("name", "")));
            }
            case "input" -> {
                if (type.matches("passthrough|evdev")) passedThrough(device);
            }
            case "smartcard" -> {
                if (device.attribute("mode", "").equals("host")) passedThrough(device);
            }
            // The other types are sockets, terminals and logs, which each host creates for itself.
            case "serial", "parallel", "console", "channel" -> {
                if (type.equals("dev")) passedThrough(device);
                else if (type.equals("pipe") || value(device, "source", "mode").equals("connect"))
                    noteIfHasPath(device);
            }
            // libvirt copies shared memory to the target only for the role `master`.
            case "shmem" -> {
                if (!device.attribute("role", "").equals("master"))
                    obstacle(Kind.SETTING, "memory that it shares with its host (<shmem>)");
            }
            case "video" -> {
                if (device.selfAndDescendants()
                        .anyMatch(it -> it.attribute("accel3d", "").equals("yes")))
                    obstacle(Kind.SETTING, "3D acceleration");
            }
            case "graphics" -> {
                if (value(device, "gl", "enable").equals("yes")) obstacle(Kind.POSSIBLE, "OpenGL");
            }
            // Every host has the kernel's random devices.
            case "rng" -> {
                if (device.children("backend")
                        .noneMatch(it -> it.text().strip().matches("/dev/u?random")))
                    noteIfHasPath(device);
            }
            // libvirt refuses a definition whose emulator is missing, and each distribution has its
            // own path.
            case "emulator" -> {}
            default -> noteIfHasPath(device);
        }
    }

    /// Records the secrets for encryption and authentication as unchecked. libvirt may keep a secret in memory only, so a missing
    /// file would prove nothing.
    private void secrets(Element device) {
        device.selfAndDescendants()
                .flatMap(it ->
                        (it.is("secret")
                                        ? it.attribute("uuid").or(() -> it.attribute("usage"))
                                        : it.attribute("secret").filter(_ -> it.is("encryption")))
                                .stream())
                .forEach(it -> unchecked.add("the libvirt secret " + it));
    }

    /// Records an element as unchecked if it contains a path. `<target>` and `<alias>` describe the guest's side, and are
    /// skipped.
    private void noteIfHasPath(Element element) {
        element.selfAndDescendants()
                .filter(it -> !it.name().matches("target|alias"))
                .flatMap(it ->
                        Stream.concat(
                                it.attributes().values().stream(), Stream.of(it.text().strip())))
                .filter(it -> it.startsWith("/") || it.contains("=/"))
                .findFirst()
                // Arguments for QEMU may hold a password beside the path.
                .ifPresent(it ->
                        unchecked.add(tag(element) + (it.startsWith("/") ? " with " + it : "")));
    }

    private void disk(Element element) {
        var disk = new DomainDisk(element);
        String type = element.attribute("type", "");
        if (type.matches("nvme|vhostvdpa")) {
            passedThrough(element);
            use(Role.HOST_DISK, "disk %s (%s)".formatted(disk.target(), type));
            return;
        }
        if (type.equals("vhostuser")) noteIfHasPath(element);
        if (disk.isTransient()) obstacle(Kind.SETTING, "a <transient> disk");
        Role role =
                disk.isOptional() ? Role.OPTIONAL : disk.isWritable() ? Role.DISK : Role.READ_ONLY;
        use(role, DomainDisk.path(element));
        for (Element backing : disk.backingStores())
            use(disk.isOptional() ? role : Role.READ_ONLY, DomainDisk.path(backing));
        element.children("source")
                .flatMap(it -> it.children("dataStore"))
                .forEach(it -> use(role, DomainDisk.path(it)));
    }

    private void sharedDirectory(Element share) {
        String path = DomainDisk.path(share);
        use(share.child("readonly").isPresent() ? Role.READ_ONLY : Role.DIRECTORY, path);
        if (path.isEmpty()) noteIfHasPath(share);
        obstacle(
                Kind.POSSIBLE,
                "a shared directory (%s)"
                        .formatted(
                                value(share, "driver", "type").equals("virtiofs")
                                        ? "virtiofs"
                                        : "9p"));
    }

    private void network(Element adapter) {
        switch (adapter.attribute("type", "")) {
            case "hostdev", "vdpa" -> {
                // A device with transient teaming is no obstacle: it is unplugged for a migration.
                if (!value(adapter, "teaming", "type").equals("transient")) passedThrough(adapter);
            }
            case "direct" ->
                    unchecked.add(tag(adapter) + " with " + value(adapter, "source", "dev"));
            default -> {
                // If the adapter names a libvirt network, each host takes the bridge from that.
                if (value(adapter, "source", "network").isEmpty())
                    use(Role.BRIDGE, value(adapter, "source", "bridge"));
                noteIfHasPath(adapter);
            }
        }
    }

    private void tpm(Element tpm) {
        Element backend = tpm.child("backend").orElse(tpm);
        switch (backend.attribute("type", "")) {
            case "emulator" -> use(Role.TPM_STATE, tpmState(backend));
            case "passthrough" -> passedThrough(tpm);
            default -> noteIfHasPath(tpm);
        }
    }

    /// Returns the path of the file in which swtpm keeps the TPM's state.
    private String tpmState(Element backend) {
        boolean isOld = backend.attribute("version", "").equals("1.2");
        String file = isOld ? "tpm-00.permall" : "tpm2-00.permall";
        String path = value(backend, "source", "path");
        if (path.isEmpty())
            return "/var/lib/libvirt/swtpm/%s/%s/%s"
                    .formatted(uuid, isOld ? "tpm1.2" : "tpm2", file);
        return value(backend, "source", "type").equals("file") ? path : path + "/" + file;
    }

    /// Records the files that the domain boots from: kernel, firmware, ACPI tables and UEFI variables.
    private void boot(Element os, String name, boolean hasBootloader) {
        boolean hasFlash = value(os, "loader", "type").equals("pflash");
        for (Element it : os.children())
            // With a bootloader a kernel is a path inside the guest.
            if (it.text().strip().startsWith("/")
                    && ((it.name().matches("kernel|initrd|dtb|shim") && !hasBootloader)
                            || (it.is("loader") && hasFlash)))
                use(Role.READ_ONLY, it.text().strip());
        os.children("acpi")
                .flatMap(it -> it.children("table"))
                .forEach(it -> use(Role.READ_ONLY, it.text().strip()));
        // From libvirt 12.1 on, some firmware keeps its variables here instead.
        if (os.child("varstore").isPresent()) {
            use(
                    Role.NVRAM,
                    os.child("varstore")
                            .flatMap(it -> it.attribute("path"))
                            .orElse("/var/lib/libvirt/qemu/varstore/%s.json".formatted(name)));
            return;
        }
        Optional<Element> nvram = os.child("nvram");
        boolean isUefi =
                hasFlash || os.attribute("firmware", "").equals("efi") || nvram.isPresent();
        if (!isUefi
                || value(os, "loader", "stateless").equals("yes")
                || value(os, "nvram", "type").equals("network")) return;
        use(
                Role.NVRAM,
                nvram.map(it -> it.text().strip() + DomainDisk.path(it))
                        .filter(it -> !it.isEmpty())
                        .orElse("/var/lib/libvirt/qemu/nvram/%s_VARS.fd".formatted(name)));
    }

    /// Records the CPU settings with which libvirt refuses a migration, or may refuse it.
    private void processor(Element domain) {
        boolean hasInvariantTsc =
                DomainXml.below(domain, "cpu", "feature")
                        .anyMatch(it ->
                                it.attribute("name", "").equals("invtsc")
                                        && it.attribute("policy", "require")
                                                .matches("require|force"));
        boolean hasFrequency =
                DomainXml.below(domain, "clock", "timer")
                        .anyMatch(it ->
                                it.attribute("name", "").equals("tsc")
                                        && it.attribute("frequency").isPresent());
        if (hasInvariantTsc && !hasFrequency)
            obstacle(Kind.SETTING, "the CPU feature invtsc without a TSC frequency");
        else if (value(domain, "cpu", "migratable").equals("off"))
            obstacle(Kind.POSSIBLE, "a CPU with migratable='off'");
    }
}
