/// Answers, plans and states in words.
@NullMarked
package io.systole.control.text;

import org.jspecify.annotations.NullMarked;
