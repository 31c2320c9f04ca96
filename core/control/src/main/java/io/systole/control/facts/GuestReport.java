package io.systole.control.facts;

import io.systole.control.definition.DeviceChange;
import java.util.List;

/// How a guest that runs on a host differs from that host's copy of its definition.
///
/// @param digest of that copy
public record GuestReport(String vm, String digest, List<DeviceChange> changes) {}
