package io.systole.control.guest.vm;

import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.definition.Definition;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The description of a VM that `systole add` adds to the cluster. [VmResources] builds its resource.
///
/// @param file       where the hosts have its definition
/// @param host       the host on which its guest already runs, if any
/// @param storage    the resources that provide its disks or its definition
/// @param parameters further parameters of its resource agent
/// @param notes      the version of its definition, and the hosts that lack a copy, to be recorded in the CIB
public record NewVm(
        String id,
        Definition definition,
        String file,
        Optional<NodeName> host,
        List<String> storage,
        Map<String, String> parameters,
        DefinitionNotes notes) {}
