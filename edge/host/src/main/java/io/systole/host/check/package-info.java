/// One attempt of a service check: over the network, by a program of the host, or by QEMU's guest agent.
@NullMarked
package io.systole.host.check;

import org.jspecify.annotations.NullMarked;
