/// `systole dev`: a rehearsed cluster with its operator, played at any pace or worked on by hand.
///
/// Nothing here has a clock or a thread: time passes when the cluster is told to advance. What virtual machines go through is
/// measured on the rehearsed hosts, never concluded from plans.
@NullMarked
package io.systole.cli.dev;

import org.jspecify.annotations.NullMarked;
