/// Uses root's ssh to read and write VM definitions on the hosts, and to run service checks on request. It also keeps this host's
/// copies of the definitions current.
@NullMarked
package io.systole.host.definition;

import org.jspecify.annotations.NullMarked;
