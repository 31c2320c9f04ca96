/// `systole review`: reads a cluster's saved inputs, and reports their interruptions as text, data or a page.
@NullMarked
package io.systole.cli.review;

import org.jspecify.annotations.NullMarked;
