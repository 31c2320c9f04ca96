/// The settings of `systoled`, which an administrator makes in `/etc/systole/systoled.toml`.
@NullMarked
package io.systole.operator.settings;

import org.jspecify.annotations.NullMarked;
