/// Formats answers, plans and states as text, and looks up the commands that operators type.
@NullMarked
package io.systole.control.text.format;

import org.jspecify.annotations.NullMarked;
