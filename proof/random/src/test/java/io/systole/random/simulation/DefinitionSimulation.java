package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.model.NodeName;
import io.systole.random.Documents;
import io.systole.random.definition.StepFault;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/// Draws the life of a small [DefinitionCluster] from one seed. Most faults are aimed at the seconds around a change of a guest.
final class DefinitionSimulation {
    static final int TRANSITIONS = 100;

    private final Random random;
    private final DefinitionCluster judged;
    private final SimulatedCluster cluster;

    DefinitionSimulation(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        judged =
                new DefinitionCluster(
                        configuration(2 + random.nextInt(2), 1 + random.nextInt(2)), seed);
        cluster = judged.cluster();
        judged.apply(Event.Kind.REPORT_FACTS, 1000);
    }

    static Element configuration(int hosts, int vms) {
        var text =
                new StringBuilder(
                        "<cib validate-with='pacemaker-3.9' crm_feature_set='3.19.0'><configuration><crm_config/><nodes>");
        for (int i = 1; i <= hosts; i++)
            text.append("<node id='%1$d' uname='n%1$d'/>".formatted(i));
        text.append("</nodes><resources><primitive id='fence' class='stonith' type='fence_xvm'/>");
        for (int i = 1; i <= vms; i++)
            text.append(
                    """
                    <primitive id='vm%1$d' class='ocf' provider='heartbeat' type='VirtualDomain'>
                      <instance_attributes id='i%1$d'><nvpair id='c%1$d' name='config' value='/etc/vms/vm%1$d.xml'/></instance_attributes>
                      <meta_attributes id='m%1$d'><nvpair id='a%1$d' name='allow-migrate' value='true'/></meta_attributes>
                      <operations>
                        <op id='o%1$d' name='monitor' interval='10s'/>
                        <op id='t%1$d' name='migrate_to' interval='0' timeout='60s'/>
                      </operations>
                    </primitive>
                    """
                            .formatted(i));
        return Documents.read(text + "</resources><constraints/></configuration></cib>")
                .orElseThrow()
                .root();
    }

    DefinitionCluster judged() {
        return judged;
    }

    /// @throws Finding if a promise is broken
    void run() {
        judged.apply(Event.Kind.WAIT, 10_000);
        while (cluster.transitions() < TRANSITIONS) {
            String vm = one(cluster.resources().vms());
            if (cluster.running().host(vm).isEmpty() && random.nextInt(3) > 0) recover(vm);
            NodeName home = cluster.running().host(vm).orElseGet(this::anyHost);
            if (random.nextBoolean()) hinder(random.nextInt(4) == 0 ? anyHost() : home);
            for (int left = 1 + random.nextInt(2); left > 0; left--) {
                change(vm);
                pass(3000);
            }
            disturb(vm, home);
            pass(random.nextInt(3) == 0 ? 45_000 : 8000);
            if (random.nextInt(3) == 0) judged.apply(Event.Kind.BOOT_ALL);
        }
        judged.apply(Event.Kind.EXPECT_CURRENT);
    }

    private void recover(String vm) {
        judged.apply(Event.Kind.BOOT_ALL);
        undrain();
        if (TargetRole.isStopped(cluster.document(), vm))
            judged.apply(Event.Kind.STOP_AND_REMOVE_VM, vm, anyHost());
        if (judged.judge().needsOperator(vm)) judged.apply(Event.Kind.EDIT, vm, anyHost());
        judged.apply(Event.Kind.WAIT, 45_000);
    }

    private void undrain() {
        for (SimulatedHost host : cluster.hosts())
            if (Drain.isOn(cluster.document(), host.name()))
                judged.apply(Event.Kind.UNDRAIN, host.name());
    }

    private void hinder(NodeName host) {
        switch (random.nextInt(10)) {
            case 0 -> judged.apply(Event.Kind.KILL_DAEMON, host, random.nextInt(8000));
            case 1 -> judged.apply(Event.Kind.DETACH_CIB, host, random.nextInt(5000));
            default -> {
                for (int left = 1 + random.nextInt(2); left > 0; left--)
                    judged.apply(
                            Event.Kind.FAULT,
                            host,
                            Event.word(one(List.of(StepFault.Step.values()))),
                            random.nextInt(3),
                            Event.word(one(List.of(StepFault.Effect.values()))),
                            random.nextInt(20_000));
            }
        }
    }

    private void change(String vm) {
        if (!judged.judge().isConfigured(vm) && random.nextInt(3) > 0) {
            if (random.nextBoolean()) judged.apply(Event.Kind.HAND_TO_LIBVIRT, vm);
            judged.apply(Event.Kind.ADD_VM, vm, hostOfCommand(16));
            return;
        }
        switch (random.nextInt(11)) {
            case 0, 1 -> judged.apply(Event.Kind.EDIT, vm, hostOfCommand(18));
            case 9 ->
                    judged.apply(
                            random.nextInt(4) == 0
                                    ? Event.Kind.STOP_AND_REMOVE_VM
                                    : Event.Kind.REMOVE_VM,
                            vm,
                            hostOfCommand(4));
            case 10 -> {
                if (random.nextBoolean())
                    judged.apply(Event.Kind.EDIT_FROM_GUEST, vm, hostOfCommand(14));
                else
                    judged.apply(
                            Event.Kind.MOVE_STATE,
                            vm,
                            hostOfCommand(14),
                            "/srv/state" + cluster.transitions());
            }
            case 2, 3, 4 -> judged.apply(Event.Kind.SNAPSHOT, vm);
            case 5, 6 -> judged.apply(Event.Kind.COMMIT, vm);
            case 7 -> judged.apply(Event.Kind.PIVOT, vm);
            default -> judged.apply(Event.Kind.CHANGE_STATE, vm);
        }
    }

    /// Chooses the host for a command with about so many steps, and in half of the cases a fault for one of them.
    private NodeName hostOfCommand(int steps) {
        NodeName host = anyHost();
        if (random.nextBoolean())
            judged.apply(
                    Event.Kind.FAULT,
                    host,
                    Event.word(StepFault.Step.COMMAND),
                    random.nextInt(steps),
                    Event.word(one(List.of(StepFault.Effect.values()))),
                    random.nextInt(20_000));
        return host;
    }

    private void disturb(String vm, NodeName home) {
        NodeName host = anyHost();
        switch (random.nextInt(16)) {
            case 0, 1, 2 -> judged.apply(Event.Kind.LOSE_POWER, home);
            case 3 -> judged.apply(Event.Kind.LOSE_POWER, host);
            case 4, 5 -> judged.apply(Event.Kind.CRASH, vm);
            case 6 -> judged.apply(Event.Kind.DRAIN, home);
            case 7, 8 -> undrain();
            case 9 -> judged.apply(Event.Kind.DELETE_DEFINITIONS, host);
            case 10, 11 -> judged.apply(Event.Kind.BACK_UP_DEFINITIONS, host);
            case 12 -> judged.apply(Event.Kind.RESTORE_DEFINITIONS, host);
            case 13 -> judged.apply(Event.Kind.CLEAN_UP, vm);
            default -> {}
        }
    }

    private void pass(int mostMillis) {
        judged.apply(Event.Kind.WAIT, random.nextInt(mostMillis));
    }

    private NodeName anyHost() {
        return one(cluster.hosts()).name();
    }

    private <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
