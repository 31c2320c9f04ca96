/// What an operator may ask for: its effects, and its execution.
@NullMarked
package io.systole.control.request;

import org.jspecify.annotations.NullMarked;
