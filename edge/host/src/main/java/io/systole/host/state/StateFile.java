package io.systole.host.state;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.definition.StateCopy;
import io.systole.control.guest.definition.StateFormat;
import java.nio.file.Path;
import java.util.List;

/// A guest's TPM state or its UEFI variables.
///
/// @param name  of its copy: `tpm` or `nvram`
/// @param local where libvirt has it on this host
record StateFile(String name, Path local, StateFormat format) {
    static List<StateFile> of(Definition domain, StateCopy copy) {
        return domain.stateFiles().stream()
                .filter(copy::includes)
                .map(it ->
                        new StateFile(
                                it.role() == HostUse.Role.NVRAM ? "nvram" : "tpm",
                                Path.of(it.source()),
                                StateFormat.of(domain, it.role())))
                .toList();
    }

    boolean isTpm() {
        return name.equals("tpm");
    }

    Path localDirectory() {
        return local.resolveSibling("");
    }

    String localName() {
        return String.valueOf(local.getFileName());
    }

    /// Returns the command by which an operator gives this state up.
    String resetCommand() {
        return "systole edit VM --sync --reset-" + name;
    }
}
