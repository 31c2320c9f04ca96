package io.systole.http.feed;

import io.systole.cib.document.Element;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.http.json.Json;
import java.time.Instant;

/// The state of the cluster that a [ClusterFeed] has computed for one moment. All API requests share it.
///
/// @param json  the status as JSON
/// @param batch the number of the latest batch of events that this state includes
public record FeedSnapshot(
        Snapshot snapshot, ClusterView view, ClusterStatus status, String json, long batch) {

    /// @param name the cluster's name, if the CIB has none
    static FeedSnapshot of(Snapshot snapshot, ClusterView view, ClusterStatus status, String name) {
        ClusterStatus named = status.cluster().isEmpty() ? status.named(name) : status;
        return new FeedSnapshot(snapshot, view, named, Json.line(named), /* batch= */ 0);
    }

    FeedSnapshot with(long newBatch) {
        return new FeedSnapshot(snapshot, view, status, json, newBatch);
    }

    public Element document() {
        return snapshot.document();
    }

    /// Returns the version of the CIB.
    public String index() {
        return status.index();
    }

    /// Returns the status as JSON, with its time replaced by `now`.
    String json(Instant now) {
        // The first occurrence of this text is replaced, so that the status need not be serialized
        // again.
        String time = status.at().toString();
        int position = json.indexOf(time);
        return json.substring(0, position) + now + json.substring(position + time.length());
    }
}
