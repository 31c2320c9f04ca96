/// `systole history` and `systole config`: show past decisions and configurations, and roll a configuration back.
@NullMarked
package io.systole.cli.history;

import org.jspecify.annotations.NullMarked;
