/// What a build has skipped, and how to enable it.
@NullMarked
package io.systole.summary;

import org.jspecify.annotations.NullMarked;
