/// The requests that `systoled` sends to the root helper, and their answers.
@NullMarked
package io.systole.host.protocol;

import org.jspecify.annotations.NullMarked;
