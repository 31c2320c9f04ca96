/// Describes what a request or a failure would lead to, and why a request is refused: as text, and as the API's report with a timetable.
@NullMarked
package io.systole.control.text.preview;

import org.jspecify.annotations.NullMarked;
