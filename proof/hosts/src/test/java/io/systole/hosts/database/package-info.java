/// A guest with MariaDB on a bridged network, and its client outside the hosts.
@NullMarked
package io.systole.hosts.database;

import org.jspecify.annotations.NullMarked;
