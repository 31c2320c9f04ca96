/// `systole review`: reads a cluster's saved scheduler inputs, and reports past interruptions as text, JSON, YAML or HTML.
@NullMarked
package io.systole.cli.review;

import org.jspecify.annotations.NullMarked;
