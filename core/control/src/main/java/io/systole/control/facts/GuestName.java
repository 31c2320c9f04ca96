package io.systole.control.facts;

/// The domain that is a VM's guest.
///
/// @param isHidden the agent on this host would look for another domain, or for none
public record GuestName(String domain, boolean isHidden) {}
