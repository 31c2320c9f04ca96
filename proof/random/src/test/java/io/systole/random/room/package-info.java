/// Compares the placement on full hosts with the best that a constraint solver finds.
package io.systole.random.room;
