/// An XML document as a tree of elements with all their attributes and children, known to Systole or not.
///
/// Elements are immutable; changes create new ones. Other packages interpret them.
@NullMarked
package io.systole.cib.document;

import org.jspecify.annotations.NullMarked;
