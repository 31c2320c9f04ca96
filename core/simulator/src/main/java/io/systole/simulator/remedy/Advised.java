package io.systole.simulator.remedy;

/// An answer, and what would change it.
public record Advised<T>(T answer, Advice advice) {}
