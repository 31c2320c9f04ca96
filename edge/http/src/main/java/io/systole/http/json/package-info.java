/// Records as JSON, JSON as records, and the description of records for other programs.
@NullMarked
package io.systole.http.json;

import org.jspecify.annotations.NullMarked;
