/// Finds the nodes on which a planned start or migration must not end. The next plan gets them as bans.
@NullMarked
package io.systole.scheduler.result.ban;

import org.jspecify.annotations.NullMarked;
