package io.systole.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.pacemaker.libbz2.Bzip2;
import io.systole.simulated.Fault;
import io.systole.simulated.SchedulerCall;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/// Generates `pe-input` files of a cluster with 4 hosts and 50 VMs for `bench/review.sh`: `GeneratePast COUNT bz2|gz DIRECTORY`.
///
/// The files come from one *round*, in which each host is drained, with a failed migration, a crashed VM and cleanups in between.
/// The round is simulated once under the `pacemaker` policy, and then repeated with later times.
public final class GeneratePast {
    private static final Pattern GROWING =
            Pattern.compile(" (last-rc-change|execution-date|epoch)=\"(\\d+)\"");
    private static final int ROUND_SECONDS = 200_000;
    private static final int CLEANUPS = 20;
    private static final int BLOCK_SIZE = 5;

    private final List<String> inputs = new ArrayList<>();
    private final SimulatedCluster cluster;
    private boolean failsNextMigration;

    private GeneratePast() {
        var setup =
                SimulatedCluster.Setup.usual(1)
                        .with((call, _) -> {
                            if (!failsNextMigration || !call.is(Task.MIGRATE_TO))
                                return Optional.empty();
                            failsNextMigration = false;
                            return Optional.of(new Fault.Fails(Fault.Done.NOTHING));
                        })
                        .with((cib, now, number) -> {
                            inputs.add(
                                    CibWriter.write(
                                            cib.root()
                                                    .with(
                                                            "execution-date",
                                                            Long.toString(now.getEpochSecond()))));
                            return SchedulerCall.live(Policy.PACEMAKER).decide(cib, now, number);
                        });
        Element document = GeneratedCib.of(ClusterShape.of(4, 50));
        cluster =
                new SimulatedCluster(
                        Drain.endWithoutReturn(
                                document, CibValues.hosts(document).lastEntry().getKey()),
                        setup);
    }

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 3) {
            System.err.println("usage: GeneratePast COUNT bz2|gz DIRECTORY");
            System.exit(64);
        }
        Path directory = Files.createDirectories(Path.of(arguments[2]));
        var round = new GeneratePast().round();
        for (int number = 0; number < Integer.parseInt(arguments[0]); number++) {
            long shift = (long) (number / round.size()) * ROUND_SECONDS;
            String text =
                    GROWING.matcher(round.get(number % round.size()))
                            .replaceAll(
                                    it -> " $1=\"" + (Long.parseLong(it.group(2)) + shift) + "\"");
            try (var file =
                            Files.newOutputStream(
                                    directory.resolve("pe-input-" + number + "." + arguments[1]));
                    var out =
                            arguments[1].equals("gz")
                                    ? new GZIPOutputStream(file)
                                    : Bzip2.compressing(file, BLOCK_SIZE)) {
                out.write(text.getBytes(UTF_8));
            }
        }
    }

    /// Simulates one round and returns its CIBs. The first CIB has no starts in its histories, because each repetition of the
    /// round would make them look like new starts.
    private List<String> round() {
        cluster.powerOn();
        settle();
        List<String> vms = cluster.resources().vms();
        vms.forEach(cluster::cleanUp);
        settle();
        inputs.clear();
        cluster.resourceFaults().crash(vms.getLast());
        settle();
        failsNextMigration = true;
        for (SimulatedHost host : cluster.hosts()) {
            cluster.change(
                    cluster.document(),
                    Drain.begin(cluster.document(), host.name(), cluster.now()));
            settle();
            cluster.change(
                    cluster.document(), Drain.endWithoutReturn(cluster.document(), host.name()));
            settle();
        }
        for (String vm : vms.subList(0, CLEANUPS)) {
            cluster.cleanUp(vm);
            settle();
        }
        return inputs;
    }

    private void settle() {
        do cluster.runTo(cluster.now().plusSeconds(120));
        while (!cluster.isIdle());
    }
}
