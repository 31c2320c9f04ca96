/// Converts records to JSON and back, and generates their JSON Schema.
@NullMarked
package io.systole.http.json;

import org.jspecify.annotations.NullMarked;
