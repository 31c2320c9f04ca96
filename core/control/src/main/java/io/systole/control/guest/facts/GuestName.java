package io.systole.control.guest.facts;

/// The name of the domain that belongs to a VM resource on one host.
///
/// @param isHidden the resource agent on this host would miss the domain, because it looks for another name or for none
public record GuestName(String domain, boolean isHidden) {}
