package io.systole.cib.config;

import java.util.List;

/// A `tag` of the CIB: a name for a set of resources, given by their ids in document order, without duplicates.
public record Tag(String id, List<String> references) {
    public Tag {
        references = List.copyOf(references);
    }
}
