package io.systole.control.past.review;

import io.systole.cib.document.Element;
import java.time.Instant;

/// A CIB that Pacemaker's scheduler, or Systole's, has saved as the input of a decision.
///
/// @param name of its file
public record SavedInput(String name, Instant at, Element document) {}
