/// Derives what has happened in a cluster from a series of CIBs: events, decisions with their reasons, lost hosts and downtimes.
@NullMarked
package io.systole.control.history;

import org.jspecify.annotations.NullMarked;
