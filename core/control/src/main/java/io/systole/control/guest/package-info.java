/// The VMs as their hypervisors see them: definitions, migrations, and what the hosts find out about them.
@NullMarked
package io.systole.control.guest;

import org.jspecify.annotations.NullMarked;
