/// Finds and masks the secret values in a CIB, such as passwords.
@NullMarked
package io.systole.cib.secret;

import org.jspecify.annotations.NullMarked;
