/// The actions that the placement calls for.
@NullMarked
package io.systole.scheduler.actions;

import org.jspecify.annotations.NullMarked;
