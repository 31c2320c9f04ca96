package io.systole.http.client;

import io.systole.cib.document.Element;
import io.systole.control.PastFencing;
import io.systole.control.history.ClusterHistory.Gap;
import io.systole.control.history.ExplainedDecision;
import io.systole.control.history.ExplainedDecision.ExplainedMovement;
import io.systole.control.history.ExplainedHistory;
import io.systole.control.history.HostEvent;
import io.systole.control.history.Movement;
import io.systole.control.history.Movement.Manner;
import io.systole.control.history.Movement.Result;
import io.systole.control.history.PastDecisions;
import io.systole.control.secret.Disclosure;
import io.systole.http.client.RemoteException.Reason;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The past of a cluster behind an API.
record RemoteHistory(RemoteCluster cluster, RemoteServer server, Disclosure disclosure)
        implements PastDecisions {
    /// As many as the API tells at once.
    private static final int PAGE = 500;

    @Override
    public Instant now() {
        return cluster.instant();
    }

    @Override
    public List<PastFencing> fencings() {
        return cluster.fencings();
    }

    @Override
    public Element document() {
        return cluster.document();
    }

    @Override
    public ExplainedHistory since(Instant from, Predicate<Movement> isMeant) {
        var numbers = new ArrayList<String>();
        Set<HostEvent> hosts = new LinkedHashSet<>();
        Set<Gap> gaps = new LinkedHashSet<>();
        Instant before = now().plusSeconds(1);
        while (true) {
            Map<?, ?> page =
                    server.json("/v1/decisions?limit=%d&before=%s".formatted(PAGE, before));
            for (Map<?, ?> gap : maps(page, "gaps"))
                gaps.add(new Gap(time(gap, "from"), time(gap, "until")));
            for (Map<?, ?> event : maps(page, "hosts")) hosts.add(hostEvent(event));
            List<Map<?, ?>> decisions = maps(page, "decisions");
            for (Map<?, ?> decision : decisions) {
                before = time(decision, "at");
                if (before.isBefore(from)) break;
                if (maps(decision, "moves").stream().map(RemoteHistory::movement).anyMatch(isMeant))
                    numbers.add(text(decision, "number"));
            }
            if (decisions.size() < PAGE || before.isBefore(from)) break;
        }
        var explained =
                numbers.reversed().stream()
                        .distinct()
                        .flatMap(number -> find(number).stream())
                        .map(decision -> only(isMeant, decision))
                        .toList();
        return new ExplainedHistory(
                explained,
                hosts.stream()
                        .filter(event -> !event.at().isBefore(from))
                        .sorted(Comparator.comparing(HostEvent::at))
                        .toList(),
                gaps.stream().filter(gap -> gap.until().isAfter(from)).toList());
    }

    private static ExplainedDecision only(Predicate<Movement> isMeant, ExplainedDecision decision) {
        return new ExplainedDecision(
                decision.number(),
                decision.at(),
                decision.policy(),
                decision.movements().stream().filter(it -> isMeant.test(it.movement())).toList(),
                decision.configuration());
    }

    @Override
    public List<ExplainedDecision> find(String number) {
        String path = "/v1/decisions/" + URLEncoder.encode(number, StandardCharsets.UTF_8);
        try {
            return List.of(decision(server.json(path + "?" + RemoteCluster.query(disclosure))));
        } catch (RemoteException refused) {
            if (refused.reason() == Reason.UNKNOWN) return List.of();
            throw refused;
        }
    }

    // ---- Out of JSON.

    private static ExplainedDecision decision(Map<?, ?> json) {
        return new ExplainedDecision(
                text(json, "number"),
                time(json, "at"),
                Policy.named(text(json, "policy")).orElse(Policy.PACEMAKER),
                maps(json, "moves").stream()
                        .map(move -> new ExplainedMovement(movement(move), texts(move, "because")))
                        .toList(),
                texts(json, "configuration"));
    }

    private static Movement movement(Map<?, ?> json) {
        return new Movement(
                text(json, "resource"),
                Manner.valueOf(text(json, "how").toUpperCase(Locale.ROOT)),
                host(json, "from"),
                host(json, "to"),
                time(json, "began"),
                result(json),
                json.get("down") instanceof Number seconds
                        ? Optional.of(Duration.ofSeconds(seconds.longValue()))
                        : Optional.empty(),
                Boolean.TRUE.equals(json.get("afterLoss")));
    }

    private static HostEvent hostEvent(Map<?, ?> json) {
        return new HostEvent(
                Optional.ofNullable(json.get("number")).map(Object::toString),
                time(json, "at"),
                new NodeName(text(json, "host")),
                HostEvent.Kind.valueOf(
                        text(json, "what").toUpperCase(Locale.ROOT).replace('-', '_')),
                texts(json, "resources"),
                host(json, "by"));
    }

    private static Result result(Map<?, ?> json) {
        if (!(json.get("took") instanceof Number seconds)) return new Result.Unfinished();
        var took = Duration.ofSeconds(seconds.longValue());
        return json.get("failure") instanceof String reason
                ? new Result.Failed(reason, took)
                : new Result.Done(took);
    }

    private static Optional<NodeName> host(Map<?, ?> json, String name) {
        return json.get(name) instanceof String host
                ? Optional.of(new NodeName(host))
                : Optional.empty();
    }

    private static String text(Map<?, ?> json, String name) {
        return String.valueOf(json.get(name));
    }

    private static Instant time(Map<?, ?> json, String name) {
        return Instant.parse(text(json, name));
    }

    private static List<String> texts(Map<?, ?> json, String name) {
        List<?> all = json.get(name) instanceof List<?> it ? it : List.of();
        return all.stream().map(Object::toString).toList();
    }

    private static List<Map<?, ?>> maps(Map<?, ?> json, String name) {
        var found = new ArrayList<Map<?, ?>>();
        if (json.get(name) instanceof List<?> all)
            for (Object it : all) if (it instanceof Map<?, ?> members) found.add(members);
        return found;
    }
}
