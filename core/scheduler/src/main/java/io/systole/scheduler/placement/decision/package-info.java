/// Types for placement: node scores with their contributions, decisions so far, and the final assignment.
///
/// Other packages calculate the scores and choose the nodes.
@NullMarked
package io.systole.scheduler.placement.decision;

import org.jspecify.annotations.NullMarked;
