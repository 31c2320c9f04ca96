package io.systole.random.room;

import io.systole.cib.Cib;
import io.systole.cib.status.MemoryReport;
import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A generated cluster at rest, whose host 0 is then lost or drained. Sizes are in GiB.
///
/// @param storage the size of the instance of a clone that each host has, and the VMs with [Vm#needsStorage] need; 0 if there is none
/// @param promoted the hosts with a promoted instance of another clone, beside which the VMs with [Vm#needsRole] must run
/// @param isMeasured whether the hosts report their memory, instead of declaring it
record FullCluster(
        List<Integer> capacities,
        List<Vm> vms,
        List<Pair> pairs,
        boolean isDrained,
        int storage,
        List<Integer> promoted,
        boolean isMeasured) {

    record Vm(
            String name,
            int size,
            int priority,
            int home,
            boolean needsStorage,
            boolean needsRole) {}

    /// Two VMs, by their positions. The second follows the first.
    record Pair(int first, int second, Bond bond) {}

    enum Bond {
        TOGETHER,
        APART,
        GROUP
    }

    private static final int[] SIZES = {2, 2, 4, 4, 4, 6, 8, 8, 12, 16, 16, 32, 64};
    private static final int[] PRIORITIES = {0, 0, 0, 0, 5, 10};

    /// @param least the share of the other hosts' memory that all VMs need, in percent
    /// @param isMixed whether it has clones, groups, roles or measured memory
    static FullCluster generate(long seed, int least, int most, boolean isMixed) {
        var random = new SplittableRandom(seed);
        while (true) {
            Optional<FullCluster> made =
                    attempt(random, least + random.nextDouble(most - least), isMixed);
            if (made.isPresent()) return made.get();
        }
    }

    private static Optional<FullCluster> attempt(
            SplittableRandom random, double load, boolean isMixed) {
        int hosts = random.nextInt(3, 9);
        int[] sizes =
                random.ints(random.nextInt(15, 81), 0, SIZES.length).map(it -> SIZES[it]).toArray();
        boolean isMeasured = isMixed && random.nextInt(3) == 0;
        int storage = isMixed && !isMeasured ? random.nextInt(1, 5) : 0;
        List<Integer> promoted =
                isMixed && random.nextBoolean()
                        ? List.of(0, 1, 2).subList(random.nextInt(2), 3).subList(0, 2)
                        : List.of();
        int capacity =
                (int) Math.ceil(IntStream.of(sizes).sum() * 100 / load / (hosts - 1)) + storage;
        var pairs = new ArrayList<Pair>();
        for (int i = 0; i + 1 < sizes.length; i += 2)
            if (random.nextInt(5) == 0)
                pairs.add(new Pair(i, i + 1, Bond.values()[random.nextInt(isMixed ? 3 : 2)]));
        int[] free = new int[hosts];
        Arrays.fill(free, capacity - storage);
        var vms = new ArrayList<Vm>();
        for (int i = 0; i < sizes.length; i++) {
            int position = i;
            Optional<Pair> pair = pairs.stream().filter(it -> it.second == position).findFirst();
            boolean follows = pair.filter(it -> it.bond != Bond.APART).isPresent();
            int size = sizes[i];
            int[] open =
                    IntStream.range(0, hosts)
                            .filter(it -> free[it] >= size)
                            .filter(it -> pair.isEmpty() || (it == vms.getLast().home) == follows)
                            .toArray();
            if (open.length == 0) return Optional.empty();
            int home = open[random.nextInt(open.length)];
            free[home] -= size;
            vms.add(
                    new Vm(
                            "vm" + i,
                            size,
                            follows
                                    ? vms.getLast().priority
                                    : PRIORITIES[random.nextInt(PRIORITIES.length)],
                            home,
                            !follows && storage > 0 && random.nextInt(4) > 0,
                            !follows
                                    && home != 0
                                    && promoted.contains(home)
                                    && random.nextInt(4) == 0));
        }
        // Measured memory keeps no VM down, so only a drain shows what the search makes of it.
        boolean isDrained = isMeasured || random.nextBoolean();
        return Optional.of(
                new FullCluster(
                        Collections.nCopies(hosts, capacity),
                        vms,
                        pairs,
                        isDrained,
                        storage,
                        promoted,
                        isMeasured));
    }

    static String host(int number) {
        return "n" + number;
    }

    Cib cib() {
        var cluster =
                new SmallCluster(
                                IntStream.range(0, capacities.size())
                                        .mapToObj(FullCluster::host)
                                        .toArray(String[]::new))
                        .withFencing()
                        .option("enable-startup-probes", "false")
                        .section(
                                "<rsc_defaults>%s</rsc_defaults>"
                                        .formatted(
                                                SmallCluster.meta(
                                                        "defaults", "resource-stickiness", "100")));
        if (!isMeasured) cluster.option("placement-strategy", "balanced");
        addClones(cluster);
        for (int i = 0; i < vms.size(); i++) addVm(cluster, i);
        for (int i = 0; i < capacities.size(); i++)
            if (isMeasured)
                cluster.transientAttribute(
                        host(i),
                        MemoryReport.ATTRIBUTE,
                        new MemoryReport(
                                        1024L * capacities.get(i),
                                        vms.stream()
                                                .collect(
                                                        Collectors.toMap(
                                                                Vm::name, it -> 1024L * it.size)))
                                .format());
            else cluster.capacity(host(i), "memory", capacities.get(i));
        if (isDrained) cluster.attribute(host(0), "standby", "on");
        else cluster.state(host(0), SmallCluster.LOST);
        return cluster.cib();
    }

    private void addClones(SmallCluster cluster) {
        if (storage > 0)
            cluster.resource(
                    SmallCluster.cloneOf(
                            "storage",
                            SmallCluster.needy("disk", "memory", storage),
                            "interleave",
                            "true"));
        if (!promoted.isEmpty())
            cluster.resource(
                    SmallCluster.cloneOf(
                            "replicas",
                            SmallCluster.dummy("replica"),
                            "promotable",
                            "true",
                            "promoted-max",
                            "2",
                            "interleave",
                            "true"));
        for (int i = 0; i < capacities.size(); i++) {
            if (storage > 0) cluster.running("disk", host(i));
            if (promoted.isEmpty()) continue;
            cluster.transientAttribute(host(i), "master-replica", "10");
            if (promoted.contains(i))
                cluster.history(
                        host(i),
                        "replica",
                        PastOperation.op("promote").with("op-digest", PastOperation.NO_PARAMETERS));
            else cluster.running("replica", host(i));
        }
    }

    private void addVm(SmallCluster cluster, int position) {
        Vm vm = vms.get(position);
        Optional<Pair> pair = pairs.stream().filter(it -> it.second == position).findFirst();
        boolean leadsGroup = pairs.contains(new Pair(position, position + 1, Bond.GROUP));
        String name = leadsGroup ? "group" + position : vm.name;
        if (leadsGroup)
            cluster.resource(
                    SmallCluster.group(
                            name,
                            SmallCluster.meta(name, "priority", "" + vm.priority),
                            xml(vm),
                            xml(vms.get(position + 1))));
        else if (pair.filter(it -> it.bond == Bond.GROUP).isEmpty()) {
            cluster.resource(xml(vm));
            pair.ifPresent(it ->
                    cluster.together(
                            vm.name,
                            vms.get(it.first).name,
                            it.bond == Bond.TOGETHER ? "INFINITY" : "-INFINITY"));
        }
        if (vm.needsStorage)
            cluster.together(name, "storage", "INFINITY")
                    .constraint(
                            "<rsc_order id='%1$s-after-storage' first='storage' then='%1$s'/>"
                                    .formatted(name));
        if (vm.needsRole)
            cluster.together(name, "replicas", "INFINITY", "with-rsc-role", "Promoted")
                    .constraint(
                            "<rsc_order id='%1$s-after-role' first='replicas' first-action='promote' then='%1$s' then-action='start'/>"
                                    .formatted(name));
        cluster.history(
                host(vm.home),
                vm.name,
                AGENT,
                List.of(PastOperation.op("start").with("op-digest", PastOperation.NO_PARAMETERS)));
    }

    private static final String AGENT = "class='ocf' provider='heartbeat' type='VirtualDomain'";

    private String xml(Vm vm) {
        return "<primitive id='%s' %s>%s%s</primitive>"
                .formatted(
                        vm.name,
                        AGENT,
                        SmallCluster.meta(
                                vm.name, "allow-migrate", "true", "priority", "" + vm.priority),
                        isMeasured
                                ? ""
                                : SmallCluster.block(
                                        "utilization", vm.name, Map.of("memory", "" + vm.size)));
    }
}
