package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Changes a libvirt definition. Only the elements concerned are rewritten. So an operator's edit of other elements, which takes
/// effect at the VM's next start, is kept.
public final class DomainEditor {
    /// The children of a `<disk>` that belong to its image.
    private static final List<String> IMAGE =
            List.of("source", "backingStore", "auth", "encryption");

    private XmlText xml;

    private DomainEditor(Definition definition) {
        xml = new XmlText(definition.text());
    }

    /// Returns the definition with the selected changes of the running guest applied.
    public static Definition adopting(
            Definition definition, Definition guest, Predicate<DeviceChange> which) {
        var editor = new DomainEditor(definition);
        Element guestRoot = new XmlText(guest.text()).root();
        // An edit replaces the element tree, so each change is looked up again in the current one.
        for (DeviceChange change : DomainComparison.between(definition, guest))
            if (which.test(change))
                new DomainComparison(editor.xml.root(), guestRoot)
                        .pairs().stream()
                                .filter(it -> it.change().equals(change))
                                .findFirst()
                                .ifPresent(it -> editor.adopt(it, guestRoot));
        return editor.result();
    }

    /// Returns the definition with this UUID, unless it has one already.
    public static Definition withUuid(Definition definition, String uuid) {
        if (!definition.uuid().isEmpty()) return definition;
        var editor = new DomainEditor(definition);
        editor.set(new Element("uuid", Map.of(), List.of(), uuid, 0), /* after= */ "name");
        return editor.result();
    }

    /// Returns the definition with a persistent TPM state, and with the [StateCopy] in its metadata.
    public static Definition keepingState(Definition definition, Optional<StateCopy> copy) {
        var editor = new DomainEditor(definition);
        // An edit replaces the element tree, so each backend is looked up again by its index.
        for (int i = 0; i < DomainXml.tpmBackends(editor.xml.root()).count(); i++) {
            Element backend = DomainXml.tpmBackends(editor.xml.root()).toList().get(i);
            if (!backend.attribute("persistent_state", "").equals("yes"))
                editor.xml = editor.xml.with(backend, "persistent_state", "yes");
        }
        if (copy.isPresent() && !copy.equals(definition.stateCopy()))
            editor.setStateCopy(copy.get().element());
        return editor.result();
    }

    /// Returns the definition with the firmware that libvirt has chosen for the running guest, unless it names one itself.
    /// Otherwise each host would choose anew at each start, maybe one that the guest's variables don't fit.
    public static Definition withFirmwareOf(Definition definition, Definition guest) {
        if (!StateFormat.of(definition, HostUse.Role.NVRAM).firmware().isEmpty()
                || StateFormat.of(guest, HostUse.Role.NVRAM).firmware().isEmpty())
            return definition;
        var editor = new DomainEditor(definition);
        Optional<Element> os =
                editor.xml.root().child("os").filter(it -> it.attribute("firmware").isPresent());
        if (os.isEmpty()) return definition;
        Element guestRoot = new XmlText(guest.text()).root();
        Element pinned = withoutChildren(os.get(), List.of("firmware", "loader", "nvram"));
        for (String name : List.of("loader", "nvram"))
            for (Element it : DomainXml.below(guestRoot, "os", name).toList())
                pinned = pinned.adding(it);
        editor.xml = editor.xml.replacing(os.get(), pinned.without("firmware"));
        // libvirt switches on SMM for a firmware that needs it.
        if (DomainXml.below(guestRoot, "features", "smm").findAny().isPresent()
                && DomainXml.below(editor.xml.root(), "features", "smm").findAny().isEmpty())
            editor.set(guestRoot.child("features").orElseThrow(), /* after= */ "os");
        return editor.result();
    }

    private Definition result() {
        return switch (DomainXml.parse(xml.text(), /* isForAgent= */ false)) {
            case Definition it -> it;
            case ParseResult.Invalid it ->
                    throw new IllegalStateException(
                            "a change should leave a valid definition, but " + it.what());
        };
    }

    private void setStateCopy(Element note) {
        Optional<Element> former = StateCopy.find(xml.root());
        Optional<Element> metadata = xml.root().child("metadata");
        if (former.isPresent()) xml = xml.replacing(former.get(), note);
        else if (metadata.isPresent()) xml = xml.appending(metadata.get(), note);
        else set(Element.of("metadata").adding(note), /* after= */ "memory");
    }

    /// Replaces a child of `<domain>`, or inserts it after the child named `after`. An inserted element gets a line of its
    /// own, because the agent needs `<name>` to end its line.
    private void set(Element element, String after) {
        Optional<Element> former = xml.root().child(element.name());
        xml =
                former.isPresent()
                        ? xml.replacing(former.get(), element)
                        : xml.inserting(xml.root().child(after).orElseThrow(), element);
    }

    /// Applies one difference to the definition, so that the definition has what the guest has. The pair has the element as
    /// it is `defined`, and as it is `used` by the guest; either may be missing.
    private void adopt(DomainComparison.Pair pair, Element guest) {
        Optional<Element> defined = pair.defined();
        Optional<Element> used = pair.used().map(this::withoutRunTimeDetails);
        if (pair.change().key().equals("memory")) {
            guest.child("memory").ifPresent(it -> set(it, /* after= */ "name"));
            guest.child("currentMemory").ifPresent(it -> set(it, /* after= */ "memory"));
        } else if (pair.change().key().equals("cpus")) {
            set(
                    guest.child("vcpu").orElse(new Element("vcpu", Map.of(), List.of(), "1", 0)),
                    /* after= */ "memory");
            guest.child("vcpus").ifPresent(it -> set(it, /* after= */ "vcpu"));
        } else if (defined.isEmpty()) {
            // Only the guest has the device. libvirt reads a disk's backing chain from the images.
            if (xml.root().child("devices").isEmpty())
                xml = xml.appending(xml.root(), Element.of("devices"));
            xml =
                    xml.appending(
                            xml.root().child("devices").orElseThrow(),
                            withoutChildren(used.orElseThrow(), List.of("backingStore")));
        } else if (used.isEmpty()) xml = xml.without(defined.get());
        else
            xml =
                    xml.replacing(
                            defined.get(),
                            defined.get().is("disk")
                                    ? withImage(defined.get(), used.get())
                                    : used.get());
    }

    /// Returns the defined disk with the image that the guest uses. The backing chain is written only if the definition lists one
    /// already. Otherwise libvirt reads the chain from the images, so it stays correct after a block commit.
    private static Element withImage(Element disk, Element used) {
        boolean listsChain = !new DomainDisk(disk).backingImages().isEmpty();
        Element driver = disk.child("driver").orElse(Element.of("driver", "name", "qemu"));
        var children = new ArrayList<>(List.of(driver.with("type", new DomainDisk(used).format())));
        for (Element child : used.children())
            if (IMAGE.contains(child.name()) && (listsChain || !child.is("backingStore")))
                children.add(child);
        for (Element child : disk.children())
            if (!IMAGE.contains(child.name()) && !child.is("driver")) children.add(child);
        return disk.with("type", used.attribute("type", "file")).withChildren(children);
    }

    /// Returns the device without the details that libvirt has chosen at run time. An alias stays if a user has set it
    /// (`ua-`), and an address stays if the definition lists the PCI controllers that it may refer to.
    private Element withoutRunTimeDetails(Element device) {
        var runTimeChildren = new ArrayList<>(List.of("mirror"));
        if (device.children("alias").noneMatch(it -> it.attribute("name", "").startsWith("ua-")))
            runTimeChildren.add("alias");
        if (xml.root()
                .selfAndDescendants()
                .noneMatch(it -> it.is("controller") && it.attribute("type", "").equals("pci")))
            runTimeChildren.add("address");
        if (!device.is("interface"))
            return withoutIndexes(withoutChildren(device, runTimeChildren));
        // libvirt generates these names for the interface on the host.
        if (device.children("target")
                .anyMatch(it -> it.attribute("dev", "").matches("(vnet|macvtap|vif)[\\d.]+")))
            runTimeChildren.add("target");
        Element adapter = withoutChildren(device, runTimeChildren);
        // For an adapter on one of libvirt's networks, the running guest shows the bridge or device
        // that libvirt has resolved. The definition keeps only the network.
        return adapter.child("source")
                .flatMap(it -> it.attribute("network"))
                .map(name ->
                        adapter.with("type", "network")
                                .changingChild(
                                        "source",
                                        it ->
                                                it.without("bridge")
                                                        .without("portid")
                                                        .without("dev")
                                                        .without("mode")))
                .orElse(adapter);
    }

    private static Element withoutChildren(Element parent, List<String> names) {
        return parent.withChildren(
                parent.children().stream().filter(it -> !names.contains(it.name())).toList());
    }

    private static Element withoutIndexes(Element element) {
        return element.without("index")
                .withChildren(
                        element.children().stream().map(DomainEditor::withoutIndexes).toList());
    }
}
