/// Explains a decision to other modules: what happens, why, and why not otherwise, as records with their sentences.
///
/// Reads the results of all stages and decides nothing.
@NullMarked
package io.systole.scheduler.result.explain;

import org.jspecify.annotations.NullMarked;
