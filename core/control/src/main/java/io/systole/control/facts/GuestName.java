package io.systole.control.facts;

/// The name of the domain that belongs to a VM resource on one host.
///
/// @param isHidden the agent on this host would look for another domain, or for none
public record GuestName(String domain, boolean isHidden) {}
