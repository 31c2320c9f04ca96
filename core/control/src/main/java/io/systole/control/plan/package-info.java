/// What requests and supposed failures would lead to, through all transitions, with a timetable.
@NullMarked
package io.systole.control.plan;

import org.jspecify.annotations.NullMarked;
