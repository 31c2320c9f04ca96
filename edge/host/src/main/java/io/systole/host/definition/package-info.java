/// Connects the tasks that keep this host's definitions current to the root helper.
@NullMarked
package io.systole.host.definition;

import org.jspecify.annotations.NullMarked;
