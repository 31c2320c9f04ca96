/// Simulates requests and failures through all transitions that they lead to, and estimates a timetable.
@NullMarked
package io.systole.control.plan;

import org.jspecify.annotations.NullMarked;
