package io.systole.control.load;

import io.systole.model.NodeName;

/// The measured demand on a host, in percent of its capacity. That for CPU may exceed 100.
public record HostLoad(NodeName host, int cpu, int memory) {}
