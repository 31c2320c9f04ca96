/// `history` and `config`: past decisions and past configurations.
@NullMarked
package io.systole.cli.history;

import org.jspecify.annotations.NullMarked;
