package io.systole.control.facts;

import io.systole.control.definition.DeviceChange;
import java.util.List;

/// How a guest that runs on a host differs from that host's copy of its definition.
///
/// @param digest   of that copy
/// @param isByHand Systole has not written it
/// @param images   those that it names, in each of the words of an `OutdatedDisk`
public record GuestReport(
        String vm,
        String digest,
        boolean isByHand,
        List<String> images,
        List<DeviceChange> changes) {}
