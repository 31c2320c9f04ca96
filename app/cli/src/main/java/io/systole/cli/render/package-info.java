/// Formats the results of commands as text, JSON or YAML.
///
/// It does no I/O: it takes values, and returns strings and maps.
@NullMarked
package io.systole.cli.render;

import org.jspecify.annotations.NullMarked;
