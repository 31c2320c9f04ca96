package io.systole.control.review;

import io.systole.cib.document.Element;
import java.time.Instant;

/// A document on which a scheduler has decided.
///
/// @param name of its file
public record SavedInput(String name, Instant at, Element document) {}
