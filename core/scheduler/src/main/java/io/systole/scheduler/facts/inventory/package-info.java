/// Nodes and resources as they are scheduled, with their effective options, and the cluster-wide options.
///
/// Reads the configuration and expands groups, clones, bundles, guest nodes, templates, defaults and rules. The current
/// state of nodes and resources is in `scheduler.situation`.
@NullMarked
package io.systole.scheduler.facts.inventory;

import org.jspecify.annotations.NullMarked;
