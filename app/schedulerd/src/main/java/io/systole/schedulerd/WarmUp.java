package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.Message;
import io.systole.pacemaker.wire.MessageText;
import io.systole.pacemaker.wire.SchedulerReply;
import io.systole.pacemaker.wire.SchedulerRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;

/// Schedules an example cluster after the daemon's start and discards the results, so that the JIT has compiled the scheduler
/// before it is needed: most hosts get their first real request when the DC has just died.
final class WarmUp {
    /// Three cases (a lost host, a drained host, no event), each under both policies.
    static final int DIFFERENT_REQUESTS = 6;

    /// After this time the warm-up ends as soon as each case has run once, so that on a slow host it does not compete with
    /// Pacemaker's other daemons.
    private static final Duration BUDGET = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final Instant deadline;
    private final Function<SchedulerRequest, String> planning;
    private final PacemakerLog log;
    private int remaining;
    private int done;

    /// @param planning gives the graph, and has no other effect
    WarmUp(
            int rounds,
            InstantSource clock,
            Function<SchedulerRequest, String> planning,
            PacemakerLog log) {
        this.remaining = rounds;
        this.clock = clock;
        this.deadline = clock.instant().plus(BUDGET);
        this.planning = planning;
        this.log = log;
    }

    boolean isOver() {
        return remaining == 0 || (done >= DIFFERENT_REQUESTS && clock.instant().isAfter(deadline));
    }

    /// Schedules one example. It takes some milliseconds, so a real request hardly waits for it.
    void round() {
        done++;
        try {
            byte[] text = request(--remaining).getBytes(UTF_8);
            var reading =
                    SchedulerRequest.read(
                            new Message(
                                    /* number= */ 0,
                                    HeaderLayout.UNTIL_3_0_0,
                                    /* flags= */ 0,
                                    MessageText.plain(text)));
            if (!(reading instanceof SchedulerRequest.Reading.Asked(var request)))
                throw new IllegalStateException("the example is no question: " + reading);
            var _ = new SchedulerReply(request, planning.apply(request), /* input= */ "").toXml();
        } catch (RuntimeException | StackOverflowError failure) {
            remaining = 0;
            log.warning(
                    "Systole could not warm up, so its first decisions take longer. Please report it with the archive of `systole report`: "
                            + failure);
        }
    }

    /// Returns a request as Pacemaker's controller sends it. Six consecutive numbers give each case under each policy.
    static String request(int number) {
        String option = "<nvpair id=\"option-cluster-name\"";
        String policy =
                "<nvpair id=\"policy\" name=\"scheduling-policy\" value=\"%s\"/>"
                        .formatted(number % 2 == 0 ? "continuity" : "pacemaker");
        String idleCluster = withPastMigration(example()).replace(option, policy + option);
        return "<request crm_task=\"pe_calc\" reference=\"1\" version=\"3.20.5\"><crm_xml>%s</crm_xml></request>"
                .formatted(
                        switch (number % 3) {
                            case 0 -> withLostHost(idleCluster);
                            case 1 -> withDrainedHost(idleCluster);
                            default -> idleCluster;
                        });
    }

    /// Adds a finished migration of `dhcp` from kvm1, because nearly every real cluster has one in its history.
    private static String withPastMigration(String document) {
        String start = "operation_key=\"dhcp_start_0\" operation=\"start\"";
        String route = " migrate_source=\"kvm1\" migrate_target=\"kvm2\"";
        String departure =
                "<lrm_rsc_op id=\"dhcp_%1$s_0\" operation=\"%1$s\" call-id=\"%2$d\" rc-code=\"0\" op-status=\"0\" interval=\"0\""
                        + " transition-key=\"1:1:0:5e57015e-0000-4000-8000-000000000001\" last-rc-change=\"1767600016\"%3$s/>";
        return document.replace(start, start.replace("start", "migrate_from") + route)
                .replaceFirst(
                        "<lrm_rsc_op id=\"dhcp_last_0\"[^>]*>",
                        departure.formatted("migrate_to", 90, route)
                                + departure.formatted("stop", 91, ""));
    }

    /// The other hosts are too small for all VMs, so that the search for room runs, too.
    private static String withLostHost(String document) {
        return document.replace("value=\"131072\"", "value=\"98304\"")
                .replace(
                        "\"kvm1\" in_ccm=\"true\" crmd=\"online\"",
                        "\"kvm1\" in_ccm=\"false\" crmd=\"offline\"");
    }

    private static String withDrainedHost(String document) {
        String node = "<node id=\"1\" uname=\"kvm1\">";
        return document.replace(
                node,
                node
                        + "<instance_attributes id=\"drain\"><nvpair id=\"standby\" name=\"standby\" value=\"on\"/></instance_attributes>");
    }

    private static String example() {
        try (var in = WarmUp.class.getResourceAsStream("/io/systole/examples/office/cib.xml")) {
            if (in == null) throw new IOException("the example is not packed with the program");
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
