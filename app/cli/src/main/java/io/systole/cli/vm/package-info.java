/// `systole add`, `edit` and `remove`: their options, the editor and their exit codes. `control.request.lifecycle` has the protocol.
@NullMarked
package io.systole.cli.vm;

import org.jspecify.annotations.NullMarked;
