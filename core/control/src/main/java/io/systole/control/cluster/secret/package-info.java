/// Masks the passwords and other secrets in the configuration, and restores them.
@NullMarked
package io.systole.control.cluster.secret;

import org.jspecify.annotations.NullMarked;
