/// Derives what has happened in a cluster from a series of CIBs: events, decisions with their reasons, and lost hosts.
@NullMarked
package io.systole.control.past.history;

import org.jspecify.annotations.NullMarked;
