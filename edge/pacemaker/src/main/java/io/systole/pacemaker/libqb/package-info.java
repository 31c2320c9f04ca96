/// Sends messages between the processes of a host through libqb, the IPC library of Pacemaker's daemons.
///
/// It calls native code, and deals only in bytes and connections. The package `wire` interprets the messages.
@NullMarked
package io.systole.pacemaker.libqb;

import org.jspecify.annotations.NullMarked;
