package io.systole.scheduler.facts.inventory;

import io.systole.cib.Cib;
import io.systole.cib.config.NameValueTable;
import io.systole.cib.config.Sbd;
import io.systole.cib.rule.RuleContext;
import io.systole.cib.status.ClusterShutdown;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.ClusterOptions.Health;
import io.systole.scheduler.facts.inventory.ClusterOptions.HealthStrategy;
import io.systole.scheduler.facts.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.facts.inventory.ClusterOptions.PlacementStrategy;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Reads the cluster options from the properties: validates values, applies defaults, and resolves legacy names and
/// dependent settings.
///
/// An invalid value counts as not set. A legacy name counts only if the current one is missing, or unknown to
/// the cluster's Pacemaker.
final class ClusterOptionsReader {
    private final Cib cib;
    private final Map<String, String> raw = new LinkedHashMap<>();

    private ClusterOptionsReader(Cib cib, RuleContext context) {
        this.cib = cib;
        NameValueTable.fillProperties(raw, cib.configuration().properties(), context);
        // Drop the options that this release of Pacemaker knows only by another name.
        raw.keySet().removeIf(name -> cib.pacemaker().nameInsteadOf(name).isPresent());
    }

    static ClusterOptions read(Cib cib, RuleContext context, Instant now) {
        return new ClusterOptionsReader(cib, context).options(ClusterShutdown.in(cib.root(), now));
    }

    private ClusterOptions options(Optional<ClusterShutdown> shutdown) {
        boolean isShutDown = shutdown.filter(ClusterShutdown::isInForce).isPresent();
        // Nothing starts during a shutdown, so no fencing is needed. Without power it might never
        // end.
        boolean fencing = !isShutDown && flag("fencing-enabled", "stonith-enabled", true);
        // The last argument of flag() is the default. A second name is the legacy name.
        return new ClusterOptions(
                Collections.unmodifiableMap(raw),
                isShutDown ? NoQuorum.IGNORE : noQuorum(fencing),
                flag("symmetric-cluster", true),
                flag("maintenance-mode", false),
                flag("start-failure-is-fatal", true),
                flag("enable-startup-probes", true),
                fencing,
                text("fencing-action", "stonith-action").filter("off"::equals).orElse("reboot"),
                flag("have-watchdog", false),
                Sbd.of(cib.root()),
                flag("concurrent-fencing", cib.pacemaker().fencesConcurrentlyByDefault()),
                flag("startup-fencing", true),
                flag(
                        "fence-remote-without-quorum",
                        cib.pacemaker().fencesRemoteWithoutQuorumByDefault()),
                interval("priority-fencing-delay"),
                interval("node-pending-timeout"),
                isShutDown || flag("stop-all-resources", false),
                flag("stop-removed-resources", "stop-orphan-resources", true),
                flag("cancel-removed-actions", "stop-orphan-actions", true),
                flag("shutdown-lock", false),
                interval("shutdown-lock-limit"),
                cib.configuration().mentionsUnfencing(),
                health(),
                placement(),
                shutdown);
    }

    /// A partition that never had quorum can't fence because of lost quorum, so it stops its resources instead.
    private NoQuorum noQuorum(boolean fencing) {
        return switch (keyword("no-quorum-policy")) {
            case "freeze" -> NoQuorum.FREEZE;
            case "ignore" -> NoQuorum.IGNORE;
            case "demote" -> NoQuorum.DEMOTE;
            case "fence", "suicide" ->
                    fencing && (cib.hasQuorum() || hasLostQuorum())
                            ? NoQuorum.FENCE
                            : NoQuorum.STOP;
            default -> NoQuorum.STOP;
        };
    }

    /// Whether the partition had quorum earlier. Pacemaker's controller then sets `no-quorum-panic`.
    private boolean hasLostQuorum() {
        String panic = cib.attribute("no-quorum-panic", "0");
        return LenientParser.integer(panic).orElse(0) != 0;
    }

    /// Returns the scores of red, yellow and green, in this order. Only `progressive` and `custom` let the administrator
    /// set them.
    private Health health() {
        var strategy =
                switch (keyword("node-health-strategy")) {
                    case "migrate-on-red" -> HealthStrategy.MIGRATE_ON_RED;
                    case "only-green" -> HealthStrategy.ONLY_GREEN;
                    case "progressive" -> HealthStrategy.PROGRESSIVE;
                    case "custom" -> HealthStrategy.CUSTOM;
                    default -> HealthStrategy.NONE;
                };
        var base = score("node-health-base", Score.ZERO);
        return switch (strategy) {
            case NONE -> new Health(strategy, Score.ZERO, Score.ZERO, Score.ZERO, base);
            case MIGRATE_ON_RED ->
                    new Health(strategy, Score.MINUS_INFINITY, Score.ZERO, Score.ZERO, base);
            case ONLY_GREEN ->
                    new Health(
                            strategy, Score.MINUS_INFINITY, Score.MINUS_INFINITY, Score.ZERO, base);
            case PROGRESSIVE, CUSTOM ->
                    new Health(
                            strategy,
                            score("node-health-red", Score.MINUS_INFINITY),
                            score("node-health-yellow", Score.ZERO),
                            score("node-health-green", Score.ZERO),
                            base);
        };
    }

    private PlacementStrategy placement() {
        return switch (keyword("placement-strategy")) {
            case "utilization" -> PlacementStrategy.UTILIZATION;
            case "minimal" -> PlacementStrategy.MINIMAL;
            case "balanced" -> PlacementStrategy.BALANCED;
            default -> PlacementStrategy.DEFAULT;
        };
    }

    private Optional<String> text(String name, String legacy) {
        return Optional.ofNullable(raw.getOrDefault(name, raw.get(legacy)));
    }

    private String keyword(String name) {
        return raw.getOrDefault(name, "").toLowerCase(Locale.ROOT);
    }

    private boolean flag(String name, boolean otherwise) {
        return flag(name, name, otherwise);
    }

    private boolean flag(String name, String legacy, boolean otherwise) {
        return text(name, legacy).flatMap(LenientParser::bool).orElse(otherwise);
    }

    /// Returns the duration; zero (`ONCE`) if it is not set.
    private Interval interval(String name) {
        return text(name, name).flatMap(Interval::parse).orElse(Interval.ONCE);
    }

    private Score score(String name, Score otherwise) {
        return text(name, name).flatMap(Score::parse).orElse(otherwise);
    }
}
