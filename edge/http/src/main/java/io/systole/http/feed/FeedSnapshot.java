package io.systole.http.feed;

import io.systole.cib.document.Element;
import io.systole.control.status.ClusterStatus;
import io.systole.control.view.ClusterView;
import io.systole.control.view.Snapshot;
import io.systole.http.json.Json;
import java.time.Instant;

/// All that is known of the cluster at a moment. It is made once, for everybody who asks.
///
/// @param json  the status
/// @param batch the latest events that are contained
public record FeedSnapshot(
        Snapshot snapshot, ClusterView view, ClusterStatus status, String json, long batch) {

    /// @param name for a cluster whose configuration gives it none
    static FeedSnapshot of(Snapshot snapshot, ClusterView view, ClusterStatus status, String name) {
        ClusterStatus named = status.cluster().isEmpty() ? status.named(name) : status;
        return new FeedSnapshot(snapshot, view, named, Json.line(named), 0);
    }

    FeedSnapshot with(long newBatch) {
        return new FeedSnapshot(snapshot, view, status, json, newBatch);
    }

    public Element document() {
        return snapshot.document();
    }

    /// The version of the document.
    public String index() {
        return status.index();
    }

    /// The status, which still holds at this time.
    String json(Instant now) {
        String time = status.at().toString();
        int position = json.indexOf(time);
        return json.substring(0, position) + now + json.substring(position + time.length());
    }
}
