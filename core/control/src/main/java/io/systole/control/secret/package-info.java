/// Passwords and other secrets in the configuration: which they are, how they are masked, and how they come back.
@NullMarked
package io.systole.control.secret;

import org.jspecify.annotations.NullMarked;
