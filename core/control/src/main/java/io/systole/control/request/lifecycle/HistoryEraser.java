package io.systole.control.request.lifecycle;

import io.systole.cib.document.Element;
import io.systole.control.CibStore;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.ResourceRelease;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NameList;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Erases the operation history of resources that are not configured, for `systole add` and `systole remove`. It repeats the
/// cleanup until no host has such a history in the CIB.
///
/// @param remedy the sentence that follows an error
record HistoryEraser(OperatedCluster cluster, String remedy) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(10);

    /// Erases the histories, and returns a CIB in which no host has them.
    Element erase(List<String> resources) throws InterruptedException {
        Instant deadline = cluster.now().plus(TIMEOUT);
        Instant next = cluster.now();
        String error = "no answer";
        while (true) {
            Element document = cluster.document();
            List<String> left =
                    resources.stream()
                            .filter(it -> !ResourceRelease.hostsWithHistory(document, it).isEmpty())
                            .toList();
            if (left.isEmpty()) return document;
            if (cluster.now().isAfter(deadline))
                throw new VmFailure(
                        VmFailure.Kind.FAILED,
                        "The history of %s can't be erased (%s). %s"
                                .formatted(NameList.and(left), error, remedy));
            // The result of a running operation would bring the history back.
            if (left.stream().anyMatch(ActiveOnHost.in(document)::isBusy))
                error = "an operation is under way";
            else if (!cluster.now().isBefore(next)) {
                error = "no answer";
                for (String resource : left)
                    error = cluster.cluster().cleanUp(resource).refusal().orElse(error);
                next = cluster.now().plus(BETWEEN_ATTEMPTS);
            }
            cluster.pause();
        }
    }

    /// Completes each unfinished *release*: the removal of a resource from the configuration without stopping it.
    ///
    /// The cluster would stop a removed resource that still has a history. So [ResourceRelease#begin] has switched
    /// `stop-orphan-resources` off, and listed the resource in the CIB. This method erases the histories of the listed
    /// resources, and then submits [ResourceRelease#end], which restores the option and deletes the list. It repeats both
    /// steps until the list is gone, because the change may be refused, or another removal may extend the list.
    void endRelease() throws InterruptedException {
        update(basis -> {
            List<String> resources = ResourceRelease.resources(basis);
            if (resources.isEmpty()) return ClusterReply.accepted();
            Element erased = erase(resources);
            // If another removal has begun meanwhile, the option must stay off for it.
            return ResourceRelease.resources(erased).equals(resources)
                    ? cluster.change(erased, ResourceRelease.end(erased))
                    : new ClusterReply.Outdated();
        });
    }

    /// Like [CibStore#update], but throws if the change is refused.
    void update(CibStore.Update<InterruptedException> update) throws InterruptedException {
        cluster.cluster()
                .update(update)
                .ifRefused(reason -> {
                    throw new VmFailure(
                            VmFailure.Kind.FAILED,
                            "The cluster refused it: %s. %s".formatted(reason, remedy));
                });
    }
}
