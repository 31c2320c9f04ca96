package io.systole.cib.config;

/// A name/value pair (`nvpair`) of the CIB, with its `id-ref` resolved.
public record NameValue(String id, String name, String value) {}
