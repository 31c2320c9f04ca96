/// Encodes and decodes Pacemaker's IPC messages: the controller's requests to the scheduler and their replies, and the requests
/// and notifications of the CIB manager.
///
/// It supports both header layouts of Pacemaker's releases. It neither opens connections nor computes replies.
@NullMarked
package io.systole.pacemaker.wire;

import org.jspecify.annotations.NullMarked;
