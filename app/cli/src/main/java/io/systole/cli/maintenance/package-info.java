/// `systole maintenance`: drains one host after the other, for work on each.
@NullMarked
package io.systole.cli.maintenance;

import org.jspecify.annotations.NullMarked;
