package io.systole.simulated;

import io.systole.model.NodeName;

/// A node as `node_state` identifies it.
record NodeRef(NodeName name, String id) {}
