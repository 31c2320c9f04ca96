/// Which values of a document are secret.
@NullMarked
package io.systole.cib.secret;

import org.jspecify.annotations.NullMarked;
