package io.systole.soak;

import io.systole.cib.document.Element;
import io.systole.clusters.SmallCluster;
import io.systole.control.Cluster;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.pacemaker.live.ReportReader;
import io.systole.simulated.Fault;
import io.systole.simulated.SimulatedCluster;
import io.systole.transition.TransitionGraph;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// A cluster in which four VMs and a host are replaced each day. Each day has a simulation of its own, so that only the daemons can
/// remember the days before.
final class AgingCluster {
    /// The host of the daemons, which stays.
    static final NodeName HOST = new NodeName("kvm1");

    private static final Instant BEGINNING = Instant.parse("2026-01-05T00:00:00Z");

    private final Path definitions;
    private final List<Consumer<Element>> listeners = new CopyOnWriteArrayList<>();
    private volatile Optional<SimulatedCluster> today = Optional.empty();
    private int day;

    AgingCluster(Path definitions) {
        this.definitions = definitions;
    }

    SimulatedCluster today() {
        return today.orElseThrow();
    }

    Instant now() {
        return today.map(SimulatedCluster::now).orElse(BEGINNING);
    }

    Instant midnight() {
        return BEGINNING.plus(Duration.ofDays(day + 1L));
    }

    NodeName newestHost() {
        return new NodeName("spare%04d".formatted(day));
    }

    List<String> vms() {
        return Stream.concat(
                        Stream.of("db", "web"),
                        Stream.of("a", "b", "c", "d").map(it -> "vm%04d%s".formatted(day, it)))
                .toList();
    }

    /// Starts Pacemaker with the next day's configuration. The first migration of the day fails.
    synchronized void beginDay(Function<Element, TransitionGraph> scheduler) {
        day++;
        var hasFailed = new AtomicBoolean();
        var next =
                new SimulatedCluster(
                        configuration(),
                        new SimulatedCluster.Setup(
                                BEGINNING.plus(Duration.ofDays(day)),
                                day,
                                (call, _) ->
                                        call.action().equals(Task.MIGRATE_TO)
                                                        && !hasFailed.getAndSet(true)
                                                ? Optional.of(new Fault.Fails(Fault.Done.NOTHING))
                                                : Optional.empty(),
                                (_, _, _) -> scheduler.apply(today().document())));
        today = Optional.of(next);
        listeners.forEach(next::watch);
        next.powerOn();
    }

    /// Acts on the simulation, while the API's threads wait.
    synchronized void act(Consumer<SimulatedCluster> action) {
        action.accept(today());
    }

    /// Returns a connection that outlasts the days, as that of `systoled` outlasts a restart of Pacemaker.
    Cluster connection(ReportReader reports) {
        return (Cluster)
                Proxy.newProxyInstance(
                        Cluster.class.getClassLoader(),
                        new Class<?>[] {Cluster.class},
                        (_, method, arguments) -> {
                            synchronized (this) {
                                if (method.getName().equals("reports"))
                                    return reports.reports(today().document(), Optional.empty());
                                if (method.getName().equals("watch")) remember(arguments[0]);
                                return method.invoke(today(), arguments);
                            }
                        });
    }

    @SuppressWarnings("unchecked") // the argument of `watch`
    private void remember(Object listener) {
        listeners.add((Consumer<Element>) listener);
    }

    private Element configuration() {
        var cluster =
                new SmallCluster(HOST.value(), "kvm2", newestHost().value())
                        .withFencing()
                        .option("scheduling-policy", "continuity")
                        .option("pe-input-series-max", "20")
                        .option("pe-warn-series-max", "20")
                        .constraint("<rsc_order id='order' first='db' then='web'/>");
        vms().forEach(it -> cluster.resource(primitive(it)));
        return cluster.document().with("epoch", Integer.toString(day * 100));
    }

    private String primitive(String vm) {
        return """
        <primitive id="%1$s" class="ocf" provider="heartbeat" type="VirtualDomain">
          <instance_attributes id="%1$s-i"><nvpair id="%1$s-config" name="config" value="%2$s/%1$s.xml"/></instance_attributes>
          <meta_attributes id="%1$s-m"><nvpair id="%1$s-live" name="allow-migrate" value="true"/></meta_attributes>
          <operations><op id="%1$s-monitor" name="monitor" interval="10s"/></operations>
        </primitive>
        """
                .formatted(vm, definitions);
    }
}
