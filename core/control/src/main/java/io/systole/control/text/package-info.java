/// Answers, plans and states in words, and the names and commands that operators type.
@NullMarked
package io.systole.control.text;

import org.jspecify.annotations.NullMarked;
