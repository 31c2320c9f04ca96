/// Whether each host has the networks of the guests: by the carrier of its uplinks, and by test frames between the hosts.
@NullMarked
package io.systole.control.guest.network;

import org.jspecify.annotations.NullMarked;
