/// What operators read, made from the values of the other groups. None of those uses this one.
@NullMarked
package io.systole.control.text;

import org.jspecify.annotations.NullMarked;
