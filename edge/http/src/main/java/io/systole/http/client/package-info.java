/// Clients of the API: `Cluster` for a cluster that another host serves, and requests to this host's daemon.
@NullMarked
package io.systole.http.client;

import org.jspecify.annotations.NullMarked;
