package io.systole.scheduler.facts.inventory;

/// Records that a clone or bundle requests more instances than the scheduler creates.
///
/// @param asked requested number
/// @param made  created number
public record CopyLimit(String resource, int asked, int made) {}
