package io.systole.random.forecast;

import io.systole.cib.document.Element;
import io.systole.clusters.SmallCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/// Makes the configuration of a cluster as people have them: with members that can't run VMs, storage on only some hosts, rules by the clock,
/// two rooms, and little room to spare.
final class OrdinaryCluster {
    private final Random random;
    private final List<String> hosts;
    private final List<String> vms;
    private final SmallCluster cluster;

    private OrdinaryCluster(Random random) {
        this.random = random;
        hosts = IntStream.rangeClosed(1, random.nextInt(2, 6)).mapToObj(it -> "n" + it).toList();
        vms = IntStream.rangeClosed(1, random.nextInt(2, 9)).mapToObj(it -> "vm" + it).toList();
        cluster = new SmallCluster(hosts.toArray(String[]::new));
    }

    static Element of(Random random) {
        return new OrdinaryCluster(random).configuration();
    }

    private Element configuration() {
        cluster.option("scheduling-policy", oneIn(5) ? "pacemaker" : "continuity")
                .option("no-quorum-policy", any(List.of("stop", "stop", "freeze", "ignore")))
                .option("stonith-enabled", "true")
                .resource(fenceDevice());
        boolean hasCapacities = random.nextBoolean();
        int total = 0;
        for (String vm : vms) total += addVm(vm, hasCapacities);
        if (hasCapacities) {
            cluster.option("placement-strategy", "balanced");
            int capacity =
                    Math.max(
                            4,
                            total * random.nextInt(90, 140) / 100 / Math.max(1, hosts.size() - 1));
            hosts.forEach(it -> cluster.capacity(it, "memory", capacity));
        }
        if (random.nextBoolean()) addStorage();
        if (hosts.size() > 2 && oneIn(5))
            vms.forEach(it -> cluster.prefer(it, hosts.getLast(), "-INFINITY"));
        if (hosts.size() == 4)
            hosts.forEach(it -> cluster.attribute(it, "site", hosts.indexOf(it) < 2 ? "a" : "b"));
        for (int i = 1; i < vms.size(); i++) tie(vms.get(i), vms.get(random.nextInt(i)));
        addRulesByTheClock();
        return cluster.document();
    }

    /// Now and then it reaches all hosts but one.
    private String fenceDevice() {
        return "<primitive id='fence' class='stonith' type='fence_xvm'>%s</primitive>"
                .formatted(
                        SmallCluster.parameters(
                                "fence",
                                "pcmk_host_list",
                                String.join(
                                        " ", oneIn(10) ? hosts.subList(1, hosts.size()) : hosts)));
    }

    /// Returns its size.
    private int addVm(String vm, boolean hasSize) {
        int size = random.nextInt(1, 5);
        var meta = new ArrayList<>(List.of("allow-migrate", Boolean.toString(!oneIn(6))));
        if (oneIn(5)) meta.addAll(List.of("priority", "10"));
        if (oneIn(8)) meta.addAll(List.of("on-drain", any(List.of("relocate", "stop"))));
        cluster.resource(
                "<primitive id='%s' class='ocf' provider='heartbeat' type='VirtualDomain'>%s%s<operations><op id='%1$s-monitor' name='monitor' interval='30s'/><op id='%1$s-to' name='migrate_to' interval='0' timeout='600s'/></operations></primitive>"
                        .formatted(
                                vm,
                                SmallCluster.meta(vm, meta.toArray(String[]::new)),
                                SmallCluster.block(
                                        "utilization",
                                        vm + "-size",
                                        hasSize ? Map.of("memory", "" + size) : Map.of())));
        if (oneIn(3))
            cluster.constraint(
                    "<rsc_location id='%s-home' rsc='%1$s' node='%s' score='%s'/>"
                            .formatted(vm, any(hosts), any(List.of(50, 200))));
        return size;
    }

    private void addStorage() {
        int copies = oneIn(3) ? Math.max(2, hosts.size() - 1) : hosts.size();
        cluster.resource(
                SmallCluster.cloneOf(
                        "storage-clone",
                        SmallCluster.dummy("storage"),
                        "interleave",
                        "true",
                        "clone-max",
                        "" + copies));
        for (String vm : vms)
            if (!oneIn(4))
                cluster.constraint(
                                "<rsc_order id='%s-after-storage' first='storage-clone' then='%1$s'/>"
                                        .formatted(vm))
                        .constraint(
                                "<rsc_colocation id='%s-with-storage' rsc='%1$s' with-rsc='storage-clone' score='INFINITY'/>"
                                        .formatted(vm));
    }

    private void tie(String vm, String earlier) {
        if (oneIn(3))
            cluster.constraint(
                    "<rsc_order id='%s-then-%s' first='%1$s' then='%2$s'/>".formatted(earlier, vm));
        if (oneIn(6))
            cluster.constraint(
                    "<rsc_colocation id='%s-with-%s' rsc='%1$s' with-rsc='%2$s' score='%s'/>"
                            .formatted(vm, earlier, any(List.of("INFINITY", "-INFINITY", "-500"))));
    }

    /// A simulated cluster starts at 8 o'clock, and no story lasts until noon.
    private void addRulesByTheClock() {
        String byRule =
                oneIn(4)
                        ? "<meta_attributes id='sticky' score='2'>%s<nvpair id='sticky-value' name='resource-stickiness' value='INFINITY'/></meta_attributes>"
                                .formatted(rule("sticky", "0"))
                        : "";
        cluster.section(
                "<rsc_defaults>%s<meta_attributes id='defaults' score='1'><nvpair id='stickiness' name='resource-stickiness' value='%s'/></meta_attributes></rsc_defaults>"
                        .formatted(byRule, any(List.of(0, 100, 100, 100))));
        if (oneIn(6))
            cluster.constraint(
                    "<rsc_location id='at-times' rsc='%s'>%s</rsc_location>"
                            .formatted(any(vms), rule("at-times", "-INFINITY")));
    }

    private String rule(String id, String score) {
        return "<rule id='%s-rule' score='%s'><date_expression id='%1$s-when' operation='date_spec'><date_spec id='%1$s-hours' hours='%s'/></date_expression></rule>"
                .formatted(id, score, any(List.of("6-11", "19-23")));
    }

    private boolean oneIn(int many) {
        return random.nextInt(many) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
