/// The messages between Pacemaker's controller and its scheduler daemon: bytes in, requests out; answers in, bytes out.
/// And those of its CIB manager: requests, and what it reports about each change.
///
/// Knows both layouts of messages that stock clusters use. Knows nothing of connections, nor of how a request is answered.
@NullMarked
package io.systole.pacemaker.wire;

import org.jspecify.annotations.NullMarked;
