package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import java.util.List;
import java.util.Optional;

/// Where Systole keeps a copy of a guest's TPM state and UEFI variables. This location is noted in the `<metadata>` of the
/// definition. So Systole's hook in libvirt finds it in the XML of each domain that starts or stops.
///
/// The originals stay on the host. On shared storage, swtpm's lock would make each migration fail, and libvirt would then delete
/// the state.
///
/// @param directory     on shared storage; each domain has a subdirectory named after its UUID, so that a clone gets its own
/// @param includesNvram false if the UEFI variables are on shared storage themselves
/// @param uuid          the domain whose subdirectory is known to exist. For this domain a missing subdirectory means lost
///                      state. A cloned VM inherits the value but has another UUID, so it counts as new. Empty in
///                      definitions that earlier releases wrote
public record StateCopy(String directory, boolean includesNvram, String uuid) {
    /// The script `libvirt-hook` looks for this text.
    public static final String NAMESPACE = "urn:systole:state";

    /// The path of the hook script. libvirt runs it before a domain starts, and after a domain has stopped.
    public static final String HOOK = "/etc/libvirt/hooks/qemu.d/systole";

    static Optional<Element> find(Element domain) {
        return domain.children("metadata")
                .flatMap(it -> it.children().stream())
                .filter(it -> it.attributes().containsValue(NAMESPACE))
                .findFirst();
    }

    static Optional<StateCopy> in(Element domain) {

        return find(domain)
                .filter(_ -> DomainXml.mayHaveState(domain))
                .map(it ->
                        new StateCopy(
                                it.attribute("directory", ""),
                                it.attribute("nvram", "").equals("yes"),
                                it.attribute("uuid", "")))
                .filter(it -> it.directory.startsWith("/"));
    }

    Element element() {
        Element note =
                Element.of(
                        "systole:state",
                        "xmlns:systole",
                        NAMESPACE,
                        "directory",
                        directory,
                        "nvram",
                        includesNvram ? "yes" : "no");
        return uuid.isEmpty() ? note : note.with("uuid", uuid);
    }

    /// Returns the XML for `virsh metadata --set`.
    public String metadata() {
        return XmlText.write(
                Element.of("state", element().without("xmlns:systole").attributes(), List.of()),
                "");
    }

    /// Returns whether this file is copied. A TPM may have its state on a block device, which is left alone.
    public boolean includes(HostUse file) {
        return !file.source().startsWith("/dev/")
                && (file.role() == HostUse.Role.TPM_STATE
                        || (file.role() == HostUse.Role.NVRAM && includesNvram));
    }

    /// Returns whether both keep the same files in the same directory.
    public boolean hasSameFiles(StateCopy other) {
        return directory.equals(other.directory) && includesNvram == other.includesNvram;
    }
}
