package io.systole.cli.vm;

import io.systole.cib.document.Element;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.ClusterReply;
import io.systole.control.edit.ResourceRelease;
import io.systole.control.execution.OperatedCluster;
import io.systole.model.NameList;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Makes the hosts forget resources that are not configured.
///
/// @param remedy the sentence that follows an error
record HistoryEraser(OperatedCluster cluster, String remedy) {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(10);
    private static final int ATTEMPTS = 5;

    /// Returns a document in which no host remembers them.
    Element erase(List<String> resources) throws InterruptedException {
        Instant latest = cluster.now().plus(PATIENCE);
        Instant next = cluster.now();
        String error = "no answer";
        while (true) {
            Element document = cluster.document();
            List<String> left =
                    resources.stream()
                            .filter(it -> !ResourceRelease.remembering(document, it).isEmpty())
                            .toList();
            if (left.isEmpty()) return document;
            if (cluster.now().isAfter(latest))
                throw new Failure(
                        ExitCodes.FAILED,
                        "The history of %s can't be erased (%s). %s"
                                .formatted(NameList.and(left), error, remedy));
            if (!cluster.now().isBefore(next)) {
                for (String resource : left)
                    error = cluster.cluster().cleanUp(resource).refusal().orElse(error);
                next = cluster.now().plus(BETWEEN_ATTEMPTS);
            }
            cluster.pause();
        }
    }

    /// Completes each [ResourceRelease] that has begun.
    void endRelease() throws InterruptedException {
        for (int attempt = 1; !ResourceRelease.resources(cluster.document()).isEmpty(); attempt++) {
            List<String> resources = ResourceRelease.resources(cluster.document());
            Element forgotten = erase(resources);
            if (ResourceRelease.resources(forgotten).equals(resources))
                change(forgotten, ResourceRelease.end(forgotten), attempt);
        }
    }

    /// The caller tries again after a refusal, because the configuration may have changed meanwhile.
    void change(Element basis, Element changed, int attempt) {
        if (cluster.change(basis, changed) instanceof ClusterReply.Refused(var reason)
                && attempt >= ATTEMPTS)
            throw new Failure(
                    ExitCodes.FAILED, "The cluster refused it: %s. %s".formatted(reason, remedy));
    }
}
