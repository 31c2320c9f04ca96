package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.status.StateOrigin;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.HostEvent.Kind;
import io.systole.control.past.trace.PresentNames;
import io.systole.control.past.trace.ResourceTraces;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Derives [HostEvent]s from a series of CIBs. One CIB is not enough, because a fenced host looks like one that has left cleanly.
final class MembershipChanges {
    private enum State {
        ONLINE,
        /// The host has vanished without a shutdown, and has not been fenced yet.
        LOST,
        OFF
    }

    private final Map<NodeName, State> states = new HashMap<>();

    /// The latest CIB in which each host was online.
    private final Map<NodeName, Element> lastOnline = new HashMap<>();

    /// The hosts that have asked to shut down since they joined. The request may be erased before the host is recorded as down.
    private final Set<NodeName> askedToShutDown = new HashSet<>();

    /// When each host last had an operation or an event. Its loss is not dated earlier than that.
    private final Map<NodeName, Instant> lastHeard = new HashMap<>();

    /// How long Corosync takes to give up a silent host, as the latest CIB with that value says.
    private Duration lossDelay = Duration.ZERO;

    private final ResourceTraces traces;

    MembershipChanges(ResourceTraces traces) {
        this.traces = traces;
    }

    void retain(PresentNames present) {
        states.keySet().retainAll(present.hosts());
        lastOnline.keySet().retainAll(present.hosts());
        askedToShutDown.retainAll(present.hosts());
        lastHeard.keySet().retainAll(present.hosts());
    }

    void heardOf(NodeName host, Instant at) {
        lastHeard.put(host, at);
    }

    /// Advances to the next CIB, and returns the events since the previous one. The first state of a host is no event.
    List<HostEvent> in(Element document, Instant at) {
        lossDelay = LossDelay.of(document).orElse(lossDelay);
        var events = new ArrayList<HostEvent>();
        for (Element entry : document.grandchildren("status", "node_state").toList()) {
            if (LenientParser.isTrue(entry.attribute("remote_node", ""))) continue;
            var host = new NodeName(entry.attribute("uname", entry.id()));
            State was = states.get(host);
            State is = isRecordedAsDown(entry) ? State.OFF : state(document, host, was);
            if (is == State.OFF && was != null && was != State.OFF)
                is = stateOfDownHost(document, entry, host, was);
            if (is == State.OFF && was == State.LOST && !showsFencing(document, entry, host))
                is = State.LOST;
            states.put(host, is);
            if (is == State.ONLINE) noteOnline(host, document, was);
            if (is == was || was == null) continue;
            Kind kind =
                    switch (is) {
                        case ONLINE -> Kind.JOINED;
                        case LOST -> Kind.LOST;
                        case OFF -> departure(entry, host, was);
                    };
            // Only a host that goes down without a shutdown takes resources with it.
            boolean isSudden = was == State.ONLINE && kind != Kind.LEFT;
            List<String> resources = isSudden ? ranOn(host) : List.of();
            // The CIB may show the fencing first, so that is a loss, too, if resources went down.
            Instant when = kind == Kind.LOST || !resources.isEmpty() ? silentSince(host, at) : at;
            heardOf(host, when);
            events.add(
                    new HostEvent(
                            Optional.of(CibVersion.of(document).toString()),
                            when,
                            host,
                            kind,
                            resources,
                            Optional.empty()));
        }
        return events;
    }

    private void noteOnline(NodeName host, Element document, @Nullable State was) {
        lastOnline.put(host, document);
        if (CibValues.isShuttingDown(document, host)) askedToShutDown.add(host);
        else if (was != State.ONLINE) askedToShutDown.remove(host);
    }

    /// Returns how a host has gone off. One that leaves in order keeps its history. Without that, the CIB is from a host that was
    /// cut off just after its CIB manager had restarted, or a fencing was missed. A new DC records each host that it has never
    /// met as down, so its word counts only for a host that has asked to shut down.
    private Kind departure(Element entry, NodeName host, State was) {
        if (was == State.LOST || (StateOrigin.of(entry) == StateOrigin.FENCING)) return Kind.FENCED;
        if (wasShuttingDown(host)) return Kind.LEFT;
        boolean isAssumed =
                entry.attribute("crm-debug-origin", "").equals("do_state_transition")
                        && !askedToShutDown.contains(host);
        return entry.child("lrm").isPresent() && !isAssumed ? Kind.LEFT : Kind.LOST;
    }

    /// Dates the loss of a host back to when the host fell silent. The other hosts can't change the CIB until Corosync gives the
    /// silent host up, even if they have fenced it already.
    private Instant silentSince(NodeName host, Instant noticed) {
        Instant silent = noticed.minus(lossDelay);
        Instant heard = lastHeard.getOrDefault(host, silent);
        return heard.isAfter(silent) ? heard : silent;
    }

    /// Returns the host's state in this CIB.
    ///
    /// @param was its state in the previous CIB; null if no CIB has shown the host yet
    private State state(Element document, NodeName host, @Nullable State was) {
        if (CibValues.isOnline(document, host)) return State.ONLINE;
        if (CibValues.hasLeft(document, host) || was == State.OFF) return State.OFF;
        // The state stays as it was in two cases. If the host is still a member, only its
        // controller has ended, and its resources keep running. And the CIB of a starting
        // Pacemaker says nothing about any host.
        if (CibValues.isMember(document, host) || isOfStartingPacemaker(document))
            return was == null ? State.OFF : was;
        // A host that was shutting down and had no resources left has gone on purpose.
        boolean wasLeaving = was == State.ONLINE && wasShuttingDown(host) && ranOn(host).isEmpty();
        return wasLeaving ? State.OFF : State.LOST;
    }

    /// Returns the state of a host that is newly recorded as down. Without a shutdown or a fencing, it may be joining, or only be
    /// out of reach.
    private State stateOfDownHost(Element document, Element entry, NodeName host, State was) {
        if ((StateOrigin.of(entry) == StateOrigin.FENCING) || wasShuttingDown(host))
            return State.OFF;
        if (was == State.ONLINE && isStaying(document, host)) return State.ONLINE;
        boolean isEmpty = ActiveOnHost.on(document, host).isEmpty();
        return isEmpty && !CibValues.mayRunUnreached(document, host) ? State.OFF : State.LOST;
    }

    /// Returns whether the host is online, or a member that has not asked to shut down. A DC that was cut off for a moment
    /// records such a member as down.
    private boolean isStaying(Element document, NodeName host) {
        return CibValues.isOnline(document, host)
                || (CibValues.isMember(document, host) && !askedToShutDown.contains(host));
    }

    private boolean wasShuttingDown(NodeName host) {
        Element document = lastOnline.get(host);
        return document != null && CibValues.isShuttingDown(document, host);
    }

    /// Returns whether the CIB is from a Pacemaker that has just started. Such a CIB has no state of any host, not even the local
    /// one.
    private static boolean isOfStartingPacemaker(Element document) {
        return !CibValues.isAnyHostOnline(document)
                && document.children("status")
                        .flatMap(Element::selfAndDescendants)
                        .noneMatch(it -> it.is("lrm"));
    }

    /// Returns whether the host has not joined the cluster, and is not expected to. This overrides [CibValues#isOnline],
    /// which is true for a moment after a fencing, and before a host has joined.
    private static boolean isRecordedAsDown(Element state) {
        return state.attribute("join", "").equals("down")
                && state.attribute("expected", "").equals("down");
    }

    /// Returns whether a lost host that is recorded as down has been fenced. A new DC may record it so without a fencing. If
    /// the CIB of the fencing itself was missed, the erased history of an absent host counts, although a CIB manager that has
    /// just restarted lacks that history, too.
    private static boolean showsFencing(Element document, Element state, NodeName host) {
        return (StateOrigin.of(state) == StateOrigin.FENCING)
                || (!CibValues.isMember(document, host)
                        && state.selfAndDescendants().noneMatch(it -> it.is("lrm_rsc_op")));
    }

    /// Returns the uncloned resources that ran on the host when it was last online, without the leftovers of migrations.
    private List<String> ranOn(NodeName host) {
        Element document = Objects.requireNonNull(lastOnline.get(host));
        return traces.runningOn(host).stream()
                .filter(CibReader.fromTree(document).resources().unclonedPrimitives()::contains)
                .toList();
    }
}
