package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.control.CibDocument;
import io.systole.control.Drain;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tells an operator in sentences what happens now. To be given each document in turn, by one thread at a time.
public final class EventMessages {
    /// How much the clocks of two hosts may differ.
    private static final Duration DIFFERENCE = Duration.ofSeconds(10);

    private final ClusterChanges changes;
    private final Instant beginning;
    private Element last;

    /// @param now by the cluster's clock
    public EventMessages(Element first, Instant now) {
        changes = new ClusterChanges(first, now);
        beginning = now.minus(DIFFERENCE);
        last = first;
    }

    public List<String> after(Element document, Instant now) {
        var messages = new ArrayList<String>();
        for (NodeName host : CibDocument.hosts(document).keySet()) {
            boolean is = Drain.isOn(document, host);
            if (is != Drain.isOn(last, host))
                messages.add(host + (is ? " is being drained." : " is back in service."));
        }
        last = document;
        var news = changes.in(document, now);
        for (HostEvent event : news.hosts()) {
            messages.add(sentence(event));
            if (!event.resources().isEmpty()) messages.add(wentDown(event));
        }
        for (PastOperation operation : news.operations())
            if (operation.isPending() || !operation.ended().isBefore(beginning))
                sentence(operation).ifPresent(messages::add);
        for (FalseAlarm alarm : news.alarms())
            messages.add(
                    "%s runs on %s after all: it was a false alarm."
                            .formatted(alarm.resource(), alarm.host()));
        return messages;
    }

    private static String sentence(HostEvent event) {
        return event.host()
                + switch (event.what()) {
                    case JOINED -> " is online.";
                    case LOST -> " is lost.";
                    case FENCED, CONFIRMED_OFF -> " has been fenced.";
                    case FENCING_FAILED -> " could not be fenced.";
                    case LEFT -> " has left the cluster.";
                };
    }

    private String wentDown(HostEvent event) {
        String sentence =
                "%s went down with %s."
                        .formatted(String.join(", ", event.resources()), event.host());
        boolean waits =
                event.what() == HostEvent.Kind.LOST
                        && CibDocument.option(last, "stonith-enabled")
                                .map(LenientParser::isTrue)
                                .orElse(true);
        return waits
                ? sentence + " The recovery waits until it is fenced: `systole fence status`."
                : sentence;
    }

    private Optional<String> sentence(PastOperation operation) {
        String resource = operation.resource();
        NodeName host = operation.host();
        if (operation.isPending())
            return operation.is(Task.MIGRATE_TO)
                    ? Optional.of(
                            "%s migrates from %s to %s."
                                    .formatted(resource, host, operation.target()))
                    : Optional.empty();
        if (operation.hasWorked())
            return success(operation).map(what -> "%s %s on %s.".formatted(resource, what, host));
        return failure(operation)
                .map(what ->
                        "%s %s: %s."
                                .formatted(
                                        resource,
                                        what,
                                        Secrets.of(last)
                                                .maskedIn(operation.failure().orElseThrow())));
    }

    private static Optional<String> success(PastOperation operation) {
        return switch (operation.task()) {
            case Task.MIGRATE_FROM ->
                    Optional.of(operation.isProbedArrival() ? "was found running" : "has arrived");
            case Task.START -> Optional.of("is started");
            case Task.STOP -> Optional.of("is stopped");
            case Task.PROMOTE -> Optional.of("is promoted");
            case Task.DEMOTE -> Optional.of("is demoted");
            default -> Optional.empty();
        };
    }

    private static Optional<String> failure(PastOperation operation) {
        NodeName host = operation.host();
        return switch (operation.task()) {
            case Task.MIGRATE_TO ->
                    Optional.of(
                            "could not migrate from %s to %s".formatted(host, operation.target()));
            case Task.MIGRATE_FROM -> Optional.of("could not finish its migration to " + host);
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE ->
                    Optional.of("could not %s on %s".formatted(operation.task(), host));
            case Task.MONITOR ->
                    Optional.of("is reported as failed on " + host)
                            .filter(_ -> operation.isRecurring());
            default -> Optional.empty();
        };
    }
}
