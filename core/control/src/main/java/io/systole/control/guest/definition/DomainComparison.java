package io.systole.control.guest.definition;

import static java.util.stream.Collectors.joining;

import io.systole.cib.document.Element;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.DeviceChange.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares a libvirt definition with a running guest, or with another definition. It compares only what can be changed while a
/// guest runs: devices, memory and CPUs. The many defaults and run-time details in a guest's XML don't count as differences.
public final class DomainComparison {
    private static final List<String> DEVICES =
            List.of("disk", "interface", "hostdev", "filesystem", "memory");

    /// Memory sizes that differ by less than this many bytes count as equal, because libvirt rounds the memory up.
    private static final long ALIGNMENT = 4 << 20;

    /// A difference, with the element in the definition (`defined`) and the one that the guest uses (`used`). Either may be
    /// missing.
    record Pair(DeviceChange change, Optional<Element> defined, Optional<Element> used) {}

    private final List<Pair> pairs = new ArrayList<>();

    DomainComparison(Element defined, Element used) {
        for (String name : DEVICES) compareDevices(name, defined, used);
        compareMemory(defined, used);
        String cpus = DomainXml.cpus(defined);
        if (!cpus.equals(DomainXml.cpus(used)))
            add(
                    Kind.HARDWARE,
                    "cpus",
                    describeCpus(cpus),
                    describeCpus(DomainXml.cpus(used)),
                    defined.child("vcpu"),
                    used.child("vcpu"));
    }

    /// Returns the differences; none for Xen definitions.
    public static List<DeviceChange> between(Definition defined, Definition used) {
        if (!isDomainXml(defined)) return List.of();
        return new DomainComparison(
                        new XmlText(defined.text()).root(), new XmlText(used.text()).root())
                .pairs.stream().map(Pair::change).toList();
    }

    /// Like [#between], with the destinations of the running guest's block copies and active commits.
    public static List<DeviceChange> withMirrors(Definition defined, Definition guest) {
        var changes = new ArrayList<>(between(defined, guest));
        if (guest.text().contains("<mirror"))
            for (DomainDisk disk : DomainDisk.in(guest).toList()) {
                String key = DeviceChange.keyOfDisk(disk.target());
                disk.mirror()
                        .ifPresent(it ->
                                changes.add(new DeviceChange(Kind.MIRROR, key, disk.image(), it)));
            }
        return List.copyOf(changes);
    }

    /// Returns the disk images of a libvirt definition, in every form in which a [DeviceChange] may name them.
    public static List<String> images(Definition definition) {
        return DomainXml.below(new XmlText(definition.text()).root(), "devices", "disk")
                .flatMap(it -> new DomainDisk(it).labels().stream())
                .toList();
    }

    /// Returns whether the definition names the outdated image for that disk.
    public static boolean isOutdated(Definition definition, OutdatedDisk disk) {
        return isDomainXml(definition)
                && DomainXml.below(new XmlText(definition.text()).root(), "devices", "disk")
                        .map(DomainDisk::new)
                        .anyMatch(it ->
                                it.target().equals(disk.target())
                                        && it.labels().contains(disk.defined()));
    }

    static boolean isDomainXml(Definition definition) {
        return definition.kind() == Definition.Kind.LIBVIRT;
    }

    List<Pair> pairs() {
        return pairs;
    }

    /// Records a difference.
    ///
    /// @param key    identifies the device
    /// @param before describes the device in the definition; empty if only the guest has it
    /// @param after  describes the device in the guest; empty if only the definition has it
    private void add(
            Kind kind,
            String key,
            String before,
            String after,
            Optional<Element> defined,
            Optional<Element> used) {
        pairs.add(
                new Pair(
                        new DeviceChange(kind, key.replaceAll("[^\\w:.#-]", "_"), before, after),
                        defined,
                        used));
    }

    /// Compares the devices of one kind. A defined device without an identity, such as an interface without a MAC address,
    /// matches any device of the guest that is still unmatched.
    private void compareDevices(String name, Element defined, Element used) {
        var unmatched = new ArrayList<>(DomainXml.below(used, "devices", name).toList());
        // Devices with an identity are matched first, so that no other device takes their match.
        var all =
                DomainXml.below(defined, "devices", name)
                        .sorted(Comparator.comparing(it -> identity(it).isEmpty()))
                        .toList();
        for (Element device : all) {
            String identity = identity(device);
            Optional<Element> match =
                    unmatched.stream()
                            .filter(it -> identity.isEmpty() || identity(it).equals(identity))
                            .findFirst();
            match.ifPresent(unmatched::remove);
            // A device of any kind may be missing if its source has `startupPolicy=optional`.
            if (match.isPresent()) compare(device, match.get());
            else if (!new DomainDisk(device).isOptional())
                add(Kind.HARDWARE, key(device), label(device), "", Optional.of(device), match);
        }
        for (Element added : unmatched)
            add(Kind.HARDWARE, key(added), "", label(added), Optional.empty(), Optional.of(added));
    }

    private void compare(Element defined, Element used) {
        if (defined.is("disk")) compare(new DomainDisk(defined), new DomainDisk(used));
        else if (defined.is("interface")
                && !network(defined).isEmpty()
                && !network(used).isEmpty()
                && !network(defined).equals(network(used)))
            add(
                    Kind.HARDWARE,
                    key(used),
                    label(defined),
                    label(used),
                    Optional.of(defined),
                    Optional.of(used));
    }

    /// Compares the images of one disk. A transient disk always runs on a temporary overlay, and an optional one may lack
    /// its image, so neither is a difference.
    private void compare(DomainDisk defined, DomainDisk used) {
        if (defined.isTransient() || (defined.isOptional() && used.image().isEmpty())) return;
        // A disk holds the guest's data if it is writable. Anything else is a medium, such as a CD.
        boolean isData =
                used.isWritable()
                        && used.element().attribute("device", "disk").matches("disk|lun")
                        && !used.image().isEmpty();
        List<String> listed = defined.backingImages();
        // The index of the label that shows the difference: 0 for the image, 1 for its format, 2
        // for its backing chain. The last two matter only for a disk that the guest writes to.
        int detail;
        if (!defined.image().equals(used.image())) detail = 0;
        else if (!isData) return;
        else if (!defined.format().equals(used.format())) detail = 1;
        else if (!used.backingImages().stream().limit(listed.size()).toList().equals(listed))
            detail = 2;
        else return;
        // After a snapshot the guest writes to an overlay, which is backed by the defined image.
        Kind kind = used.backingImages().contains(defined.image()) ? Kind.OVERLAY : Kind.IMAGE;
        add(
                isData ? kind : Kind.MEDIUM,
                key(defined.element()),
                isData ? defined.labels().get(detail) : medium(defined),
                isData ? used.labels().get(detail) : medium(used),
                Optional.of(defined.element()),
                Optional.of(used.element()));
    }

    private static String medium(DomainDisk drive) {
        return (drive.image().isEmpty() ? "no medium" : drive.image()) + " in " + drive.target();
    }

    /// Compares the maximum memory, and then the current memory. It is no difference if a guest currently has its maximum:
    /// that is the case until its balloon driver has started, and forever if it has no such driver.
    private void compareMemory(Element defined, Element used) {
        long usedMaximum = size(used, "memory", 0);
        long definedMaximum = size(defined, "memory", 0);
        long usedCurrent = size(used, "currentMemory", usedMaximum);
        long definedCurrent = size(defined, "currentMemory", definedMaximum);
        if (Math.abs(usedMaximum - definedMaximum) >= ALIGNMENT)
            add(
                    Kind.HARDWARE,
                    "memory",
                    describeMemory(definedMaximum),
                    describeMemory(usedMaximum),
                    defined.child("memory"),
                    used.child("memory"));
        else if (Math.abs(usedCurrent - definedCurrent) >= ALIGNMENT && usedCurrent != usedMaximum)
            add(
                    Kind.HARDWARE,
                    "memory",
                    describeMemory(definedCurrent),
                    describeMemory(usedCurrent),
                    defined.child("memory"),
                    used.child("memory"));
    }

    private static String describeCpus(String count) {
        return count + (count.equals("1") ? " CPU" : " CPUs");
    }

    private static long size(Element domain, String name, long fallback) {
        return domain.child(name).map(it -> DomainXml.bytes(it).orElse(fallback)).orElse(fallback);
    }

    private static String describeMemory(long bytes) {
        return (bytes >> 20) + " MiB of memory";
    }

    private static String key(Element device) {
        return device.name() + ":" + identity(device);
    }

    /// Returns what identifies a device among those of its kind, such as the target of a disk or a MAC address. Empty if it
    /// has nothing of the sort.
    private static String identity(Element device) {
        return switch (device.name()) {
            case "disk" -> new DomainDisk(device).target();
            case "interface" -> values(device.children("mac"), "address").toLowerCase(Locale.ROOT);
            case "filesystem" -> values(device.children("target"), "dir");
            case "hostdev" -> {
                List<Element> source =
                        device.children("source").flatMap(Element::selfAndDescendants).toList();
                // libvirt adds the address of a USB device that is named by its product.
                String product = values(source.stream(), "id", "uuid");
                yield product.isEmpty()
                        ? values(
                                source.stream(),
                                "bus",
                                "slot",
                                "function",
                                "device",
                                "target",
                                "unit")
                        : product;
            }
            default -> "";
        };
    }

    /// Joins the values of these attributes with colons. Numbers may be written in decimal or hexadecimal, so they are
    /// normalized.
    private static String values(Stream<Element> elements, String... attributes) {
        return elements.flatMap(element ->
                        Stream.of(attributes).flatMap(it -> element.attribute(it).stream()))
                .map(it ->
                        it.matches("0x\\p{XDigit}{1,8}|[1-9]\\d{0,8}")
                                ? Long.toHexString(Long.decode(it))
                                : it)
                .collect(joining(":"));
    }

    private static String network(Element adapter) {
        return adapter.child("source")
                .flatMap(it -> it.attribute("network").or(() -> it.attribute("bridge")))
                .orElse("");
    }

    private static String label(Element device) {
        String identity = identity(device).isEmpty() ? "" : " " + identity(device);
        return switch (device.name()) {
            case "disk" -> "the disk%s (%s)".formatted(identity, new DomainDisk(device).image());
            case "interface" ->
                    "the interface"
                            + identity
                            + (network(device).isEmpty() ? "" : " on " + network(device));
            case "filesystem" -> "the shared directory" + identity;
            case "hostdev" -> "the host device" + identity;
            default -> "a memory module";
        };
    }
}
