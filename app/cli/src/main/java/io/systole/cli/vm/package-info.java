/// The commands `add`, `edit` and `remove`.
@NullMarked
package io.systole.cli.vm;

import org.jspecify.annotations.NullMarked;
