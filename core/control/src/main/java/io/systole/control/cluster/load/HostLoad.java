package io.systole.control.cluster.load;

import io.systole.model.NodeName;

/// The measured CPU and memory demand on a host, in percent of its capacity. The CPU demand may exceed 100.
public record HostLoad(NodeName host, int cpu, int memory) {}
