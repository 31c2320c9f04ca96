package io.systole.control.definition;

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
public record StateCopy(String directory, boolean includesNvram) {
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
                .map(it ->
                        new StateCopy(
                                it.attribute("directory", ""),
                                it.attribute("nvram", "").equals("yes")))
                .filter(it -> it.directory.startsWith("/"));
    }

    Element element() {
        return Element.of(
                "systole:state",
                "xmlns:systole",
                NAMESPACE,
                "directory",
                directory,
                "nvram",
                includesNvram ? "yes" : "no");
    }

    /// Returns the XML for `virsh metadata --set`.
    public String metadata() {
        return XmlText.write(
                Element.of("state", element().without("xmlns:systole").attributes(), List.of()),
                "");
    }

    public boolean includes(HostUse file) {
        return file.role() == HostUse.Role.TPM_STATE
                || (file.role() == HostUse.Role.NVRAM && includesNvram);
    }

    /// Returns the path of the copy of a state file.
    public String of(HostUse file, Definition domain) {
        return "%s/%s/%s"
                .formatted(
                        directory,
                        domain.uuid(),
                        file.role() == HostUse.Role.NVRAM ? "nvram" : "tpm");
    }
}
