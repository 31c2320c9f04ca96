package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import java.util.Optional;

/// The format of a guest's TPM state or UEFI variables. libvirt never converts such a file, and a guest doesn't boot with a wrong
/// one. An empty component is unknown, as where libvirt chooses the firmware at each start.
///
/// @param name     the TPM's version, or the image format of the variables
/// @param firmware the path of the UEFI code
/// @param template the file from which libvirt makes new variables for this firmware
public record StateFormat(String name, String firmware, String template) {
    /// @param role [HostUse.Role#TPM_STATE] or [HostUse.Role#NVRAM]
    public static StateFormat of(Definition domain, HostUse.Role role) {
        Element root = new XmlText(domain.text()).root();
        if (role == HostUse.Role.TPM_STATE)
            return new StateFormat(
                    DomainXml.tpmBackends(root)
                            .map(it -> "TPM " + it.attribute("version", "2.0"))
                            .findFirst()
                            .orElse(""),
                    /* firmware= */ "",
                    /* template= */ "");
        Optional<Element> loader = DomainXml.below(root, "os", "loader").findFirst();
        Optional<Element> nvram = DomainXml.below(root, "os", "nvram").findFirst();
        String firmware = loader.map(it -> it.text().strip()).orElse("");
        return new StateFormat(
                nvram.flatMap(it -> it.attribute("format"))
                        .or(() -> loader.flatMap(it -> it.attribute("format")))
                        .orElse(firmware.isEmpty() ? "" : "raw"),
                firmware,
                nvram.flatMap(it -> it.attribute("template")).orElse(""));
    }

    /// Returns whether a file of this format certainly doesn't fit the other.
    public boolean conflictsWith(StateFormat other) {
        return differ(name, other.name);
    }

    /// Returns whether the other has another firmware than this one names, which may or may not accept these variables.
    public boolean mayNotFit(StateFormat other) {
        return !firmware.isEmpty() && !firmware.equals(other.firmware);
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    /// Such as "TPM 2.0", or "raw variables of /usr/share/OVMF/OVMF_CODE_4M.fd".
    public String describe() {
        if (name.startsWith("TPM")) return name;
        return (name + " variables of " + (firmware.isEmpty() ? "the default firmware" : firmware))
                .strip();
    }
}
