package io.systole.simulated;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.model.NodeName;
import io.systole.simulator.NodeStateEditor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Simulates host power and cluster membership: booting, joining, leaving, quorum, the election of the DC, and fencing.
public final class SimulatedMembership {
    private static final Duration BOOT = Duration.ofSeconds(30);

    /// The attribute that names the writer of a node's state, by the name of a function of Pacemaker. Nothing else in the
    /// CIB distinguishes a fencing (`send_stonith_update`) from a shutdown (`peer_update_callback`).
    private static final String ORIGIN = "crm-debug-origin";

    private static final Duration FENCING = Duration.ofSeconds(6);
    private static final Duration ELECTION = Duration.ofSeconds(3);

    /// Time until the other hosts notice that a host is silent.
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration LEAVING = Duration.ofSeconds(1);

    private final SimulatedCluster cluster;
    private final SimulatedTime time;
    private final SimulatedCibManager cibManager;
    private final SimulatedController controller;
    private final OrphanedMigrations orphans;
    private final AgentAttributes attributes;

    /// The hosts that are booting, each with the number of its boot. A loss of power cancels the boot.
    private final Map<NodeName, Integer> booting = new LinkedHashMap<>();

    private final List<PastFencing> fencings = new ArrayList<>();

    /// The hosts that boot again as soon as they have shut down.
    private final Set<NodeName> rebooting = new HashSet<>();

    private boolean isFencingBroken;

    /// Corosync's `wait_for_all`: whether the cluster has started anew, and not all hosts have been up together since.
    private boolean waitsForAll;

    private int boots;

    SimulatedMembership(
            SimulatedCluster cluster,
            SimulatedTime time,
            SimulatedCibManager cibManager,
            SimulatedController controller,
            OrphanedMigrations orphans,
            AgentAttributes attributes) {
        this.cluster = cluster;
        this.time = time;
        this.cibManager = cibManager;
        this.controller = controller;
        this.orphans = orphans;
        this.attributes = attributes;
    }

    /// Switches the host off with everything on it, and keeps it down until it is repaired.
    public void breakDown(NodeName host) {
        cluster.host(host).setBroken(true);
        losePower(host);
    }

    public void losePower(NodeName name) {
        SimulatedHost host = cluster.host(name);
        booting.remove(name);
        if (!host.isUp()) return;
        host.powerOff();
        cluster.running().losePower(name, time.now());
        orphans.notice();
        boolean wasDc = controller.coordinator().filter(name::equals).isPresent();
        if (wasDc) controller.coordinatorLost();
        time.after(TOKEN_TIMEOUT, () -> noticeLoss(name));
    }

    /// Lets the other hosts notice the loss, unless the host is back or has been recorded as offline meanwhile.
    private void noticeLoss(NodeName name) {
        if (cluster.host(name).isUp() || !isMember(name)) return;
        cibManager.change(name, it -> setOnline(name, it, /* isOnline= */ false));
        // The loss of a remote node shows as a failure of its connection, which has its name.
        if (cluster.isRemote(name)) cluster.resourceFaults().crash(name.value());
        updateQuorum();
        controller.lost(name);
        electSoon();
    }

    public void repair(NodeName host) {
        cluster.host(host).setBroken(false);
        boot(host);
    }

    public void boot(NodeName name) {
        if (cluster.host(name).isUp() || cluster.host(name).isBroken() || booting.containsKey(name))
            return;
        int number = ++boots;
        booting.put(name, number);
        time.after(
                BOOT,
                () -> {
                    if (booting.getOrDefault(name, 0) == number) join(name);
                });
    }

    void join(NodeName name) {
        booting.remove(name);
        if (clusterNodes().stream().noneMatch(it -> cluster.host(it).isUp())) waitsForAll = true;
        cluster.host(name).powerOn();
        // The failed starts of a remote node's connection are cleaned up, as its administrator
        // would do.
        if (cluster.isRemote(name))
            clusterNodes().stream()
                    .filter(this::isMember)
                    .forEach(it -> cluster.forget(name.value(), it));
        else recordJoin(name);
        updateQuorum();
        controller.changed();
        electSoon();
    }

    private void recordJoin(NodeName name) {
        cibManager.change(
                name,
                it ->
                        attributes.restore(
                                name,
                                setOnline(name, it.forget(), /* isOnline= */ true)
                                        .setExpected(true)));
        controller.hostJoined();
    }

    /// Records that the node is off and not lost, and deletes its histories and transient attributes.
    private NodeStateEditor setDown(NodeName name, NodeStateEditor state) {
        return setOnline(name, state.forget(), /* isOnline= */ false)
                .setExpected(false)
                .set(ORIGIN, "peer_update_callback");
    }

    /// Records whether the node is online. A remote node has only `in_ccm`, because it has no controller that joins.
    private NodeStateEditor setOnline(NodeName name, NodeStateEditor state, boolean isOnline) {
        boolean isRemote =
                CibValues.nodeState(cibManager.current(), name)
                        .flatMap(it -> it.attribute("remote_node"))
                        .isPresent();
        return isRemote
                ? state.set("in_ccm", Boolean.toString(isOnline))
                : state.setOnline(isOnline);
    }

    /// Requests a clean shutdown; the host is off after it has left the cluster. A second request does not
    /// postpone the deadline.
    public void shutDown(NodeName host) {
        if (!isMember(host) || CibValues.isShuttingDown(cibManager.current(), host)) return;
        String now = Long.toString(time.now().getEpochSecond());
        cibManager.change(host, it -> it.setAttribute("shutdown", now));
        controller.changed();
        if (cluster.isRemote(host)) leaveWhenDisconnected(host);
    }

    /// Lets a remote node leave once its connection has stopped, because no step shuts it down.
    private void leaveWhenDisconnected(NodeName host) {
        if (isMember(host)) time.after(LEAVING, () -> leaveWhenDisconnected(host));
        else leave(host, () -> {});
    }

    void reboot(NodeName host) {
        rebooting.add(host);
        shutDown(host);
    }

    /// Ends a clean shutdown: the host leaves the cluster and powers off.
    ///
    /// @param whenDone is not run if the host is the DC, because its transition ends with it
    void leave(NodeName name, Runnable whenDone) {
        time.after(
                LEAVING,
                () -> {
                    if (!cluster.host(name).isUp()) {
                        whenDone.run();
                        return;
                    }
                    cluster.host(name).powerOff();
                    cluster.running().losePower(name, time.now());
                    orphans.notice();
                    // Unlike after fencing, the node keeps its `lrm` section.
                    cibManager.change(name, it -> setDown(name, it).addHistorySection());
                    if (rebooting.remove(name)) boot(name);
                    updateQuorum();
                    if (controller.coordinator().filter(name::equals).isPresent()) {
                        controller.coordinatorLost();
                        electSoon();
                    } else {
                        controller.left(name);
                        whenDone.run();
                    }
                });
    }

    /// Kills the host's controller, which restarts. Agents and resources on the host keep running.
    public void killController(NodeName name) {
        if (!cluster.host(name).isUp()) return;
        cluster.host(name).forgetCallers();
        boolean wasDc = controller.coordinator().filter(name::equals).isPresent();
        if (wasDc) controller.coordinatorLost();
        else controller.lost(name);
        recordJoin(name);
        controller.changed();
        electSoon();
    }

    private void electSoon() {
        if (controller.coordinator().isPresent()) return;
        time.after(
                ELECTION,
                () -> {
                    if (controller.coordinator().isPresent()) return;
                    clusterNodes().stream()
                            .filter(this::isMember)
                            .filter(name -> cluster.host(name).isUp())
                            .findFirst()
                            .ifPresent(this::elect);
                });
    }

    private void elect(NodeName host) {
        cibManager.write(cibManager.current().with("dc-uuid", cibManager.node(host).id()));
        controller.elected(host);
    }

    boolean isMember(NodeName name) {
        return CibValues.isOnline(cibManager.current(), name);
    }

    Votes votes() {
        return Votes.oneEach(
                clusterNodes().stream().filter(this::isMember).toList(), clusterNodes().size());
    }

    /// Updates `have-quorum`. As with Corosync's `two_node` and `wait_for_all`, a host of a two-host cluster has quorum
    /// alone, but only after it has seen the other host.
    private void updateQuorum() {
        long members = clusterNodes().stream().filter(this::isMember).count();
        int all = clusterNodes().size();
        if (clusterNodes().stream().allMatch(it -> cluster.host(it).isUp())) waitsForAll = false;
        boolean hasQuorum = all <= 2 ? members > 0 && !waitsForAll : members * 2 > all;
        cibManager.write(cibManager.current().with("have-quorum", hasQuorum ? "1" : "0"));
    }

    /// Makes all further attempts to fence a host fail.
    public void breakFencing() {
        isFencingBroken = true;
    }

    /// Fences a host outside any transition. The controller has not expected that, and handles it like a loss.
    void fenceOnRequest(NodeName target, String action) {
        fence(
                target,
                action,
                succeeded -> {
                    if (!succeeded) return;
                    controller.lost(target);
                    electSoon();
                });
    }

    /// Fences a host after a delay. The fencing fails if the configuration has no fence device.
    ///
    /// @param whenEnded receives whether the fencing has worked
    void fence(NodeName target, String action, Consumer<Boolean> whenEnded) {
        time.after(
                FENCING,
                () -> {
                    boolean succeeds =
                            !FenceDevices.reaching(cluster.document(), target).isEmpty()
                                    && !isFencingBroken;
                    fencings.add(
                            new PastFencing(
                                    target,
                                    FenceAction.valueOf(action.toUpperCase(Locale.ROOT)),
                                    names().filter(host -> !host.equals(target)).findFirst(),
                                    time.now(),
                                    succeeds));
                    if (!succeeds) {
                        whenEnded.accept(false);
                        return;
                    }
                    // Only a simulated host has power to lose; any other node is just recorded.
                    if (names().anyMatch(target::equals)) {
                        losePower(target);
                        if (!action.equals("off")) boot(target);
                    }
                    cibManager.change(
                            target, it -> setDown(target, it).set(ORIGIN, "send_stonith_update"));
                    updateQuorum();
                    whenEnded.accept(true);
                });
    }

    private Stream<NodeName> names() {
        return cluster.hosts().stream().map(SimulatedHost::name);
    }

    private List<NodeName> clusterNodes() {
        return names().filter(it -> !cluster.isRemote(it)).toList();
    }

    /// Whether the membership matches the power of the host, and no boot is under way. A remote node that is up always
    /// passes, because its membership depends on whether its connection is started.
    boolean isStateNoticed(SimulatedHost host) {
        if (cluster.isRemote(host.name()) && host.isUp()) return true;
        return host.isUp() ? isMember(host.name()) : !isMember(host.name()) && !isBooting(host);
    }

    private boolean isBooting(SimulatedHost host) {
        return booting.containsKey(host.name());
    }

    /// Records an operator's confirmation that the host is off.
    void confirmOff(NodeName host) {
        fencings.add(
                new PastFencing(
                        host,
                        FenceAction.OFF,
                        /* by= */ Optional.empty(),
                        time.now(),
                        /* worked= */ true));
        cibManager.change(host, it -> setDown(host, it));
        controller.changed();
    }

    /// Returns the past fencings, the latest first.
    List<PastFencing> fencings() {
        return List.copyOf(fencings.reversed());
    }
}
