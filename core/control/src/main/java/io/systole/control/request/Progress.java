package io.systole.control.request;

import io.systole.control.text.HostStateText;

/// The progress of a request.
public sealed interface Progress {
    /// @param note what delays it; may be empty
    record UnderWay(String note) implements Progress {}

    record Done(String sentence) implements Progress {}

    /// It can't be completed without the operator.
    record Blocked(String sentence) implements Progress {}

    /// The hosts are empty, but not all of them may be shut down.
    record MustStayOn(String sentence) implements Progress {}

    static Progress notJoined() {
        return new UnderWay("Wait a minute: " + HostStateText.NOT_JOINED + ".");
    }
}
