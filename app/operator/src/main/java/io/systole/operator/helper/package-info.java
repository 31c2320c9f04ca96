/// The program `helper`, which runs as root.
@NullMarked
package io.systole.operator.helper;

import org.jspecify.annotations.NullMarked;
