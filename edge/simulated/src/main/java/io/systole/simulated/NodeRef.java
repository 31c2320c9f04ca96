package io.systole.simulated;

import io.systole.model.NodeName;

/// The name and id by which a `node_state` element of the CIB identifies a node.
record NodeRef(NodeName name, String id) {}
