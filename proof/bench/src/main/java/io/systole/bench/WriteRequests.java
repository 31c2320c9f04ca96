package io.systole.bench;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.MemoryReport;
import io.systole.cib.xml.CibWriter;
import io.systole.model.Policy;
import io.systole.pacemaker.wire.HeaderLayout;
import io.systole.pacemaker.wire.MessageWriter;
import io.systole.simulator.Modification;
import io.systole.simulator.Modification.Switch;
import io.systole.simulator.Simulation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;

/// Writes the scheduler requests that a controller would send on an eventful day, as messages for [SendRequests]:
/// `WriteRequests HOSTS VMS DIRECTORY`. There is a directory for each policy, and one for `continuity` with measured memory.
///
/// Each CIB is the previous one with its plan carried out and the next event applied.
///
/// `WriteRequests FILE DIRECTORY` repeats the CIB of that file instead.
public final class WriteRequests {
    private static final Instant NOW = Instant.ofEpochSecond(Long.parseLong(StatusWriter.NOW));

    private static final int REPETITIONS = 6;

    private WriteRequests() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 2) {
            Element document =
                    new BenchmarkRun(Files.readAllBytes(Path.of(arguments[0]))).read().root();
            for (int number = 1; number <= REPETITIONS; number++)
                for (String policy : List.of("pacemaker", "continuity"))
                    write(
                            Path.of(arguments[1], policy),
                            number,
                            withOption(
                                    "scheduling-policy",
                                    policy,
                                    document.with("num_updates", "" + number)));
            return;
        }
        if (arguments.length != 3) {
            System.err.println("usage: WriteRequests HOSTS VMS DIRECTORY | FILE DIRECTORY");
            System.exit(64);
        }
        var shape = ClusterShape.of(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        Cib cib =
                new BenchmarkRun(GeneratedCib.text(shape).getBytes(StandardCharsets.UTF_8)).read();
        int number = 0;
        int epoch = 1;
        for (List<Modification> event : events(shape)) {
            number++;
            if (event.stream().anyMatch(Modification.Standby.class::isInstance)) epoch++;
            cib = Simulation.modified(cib, event, NOW);
            Element document =
                    cib.root()
                            .without("execution-date")
                            .with("epoch", "" + epoch)
                            .with("num_updates", "" + number);
            for (String policy : List.of("pacemaker", "continuity"))
                write(
                        Path.of(arguments[2], policy),
                        number,
                        withOption("scheduling-policy", policy, document));
            write(Path.of(arguments[2], "measured"), number, measured(shape, document));
            cib = Simulation.after(Simulation.schedule(cib, List.of(), Policy.PACEMAKER, NOW));
        }
    }

    private static void write(Path directory, int number, Element document) throws IOException {
        var frames =
                MessageWriter.request(
                        HeaderLayout.UNTIL_3_0_0,
                        number,
                        requestXml(number, document),
                        SendRequests.BUFFER_SIZE);
        Files.write(
                Files.createDirectories(directory).resolve("%02d".formatted(number)),
                frames.getFirst());
    }

    /// Returns the events, one per request: a host is lost (the first request of a new DC); nothing changes; the host returns;
    /// another one is drained; it is back in service; nothing changes.
    private static List<List<Modification>> events(ClusterShape shape) {
        int inStandby = new ClusterLayout(shape).drained();
        String lost = GeneratedNames.host(shape.hosts() - 1);
        String drained = GeneratedNames.host(1);
        return List.of(
                List.of(
                        new Modification.Standby(GeneratedNames.host(inStandby), Switch.OFF),
                        new Modification.NodeFail(lost)),
                List.of(),
                List.of(new Modification.NodeUp(lost)),
                List.of(new Modification.Standby(drained, Switch.ON)),
                List.of(new Modification.Standby(drained, Switch.OFF)),
                List.of());
    }

    /// Returns the CIB with the hosts' reports in place of the placement strategy.
    private static Element measured(ClusterShape shape, Element document) {
        var layout = new ClusterLayout(shape);
        var sizes = new HashMap<String, Long>();
        for (int vm = 0; vm < shape.vms(); vm++)
            sizes.put(GeneratedNames.vm(vm), (long) layout.size(vm).memory());
        String report = new MemoryReport(layout.capacity().memory(), sizes).format();
        Element reported =
                TreeEdit.each(
                        document,
                        it -> it.is("node_state"),
                        state ->
                                TreeEdit.child(
                                        state,
                                        it -> it.is("transient_attributes"),
                                        Element.of("transient_attributes", "id", state.id()),
                                        all ->
                                                TreeEdit.child(
                                                        all,
                                                        it -> it.is("instance_attributes"),
                                                        Element.of(
                                                                "instance_attributes",
                                                                "id",
                                                                "status-" + state.id()),
                                                        it ->
                                                                TreeEdit.pair(
                                                                        it,
                                                                        MemoryReport.ATTRIBUTE,
                                                                        report))));
        return withOption(
                "placement-strategy",
                "default",
                withOption("scheduling-policy", "continuity", reported));
    }

    private static Element withOption(String name, String value, Element document) {
        return document.changingChild(
                "configuration",
                all ->
                        all.changingChild(
                                "crm_config",
                                options ->
                                        options.changingChild(
                                                "cluster_property_set",
                                                set -> TreeEdit.pair(set, name, value))));
    }

    /// Returns the XML of a request, without indentation, as a controller sends it.
    private static String requestXml(int number, Element document) {
        return ("<q t=\"crmd\" subt=\"request\" crm_task=\"pe_calc\" crm_sys_to=\"pengine\" crm_sys_from=\"crmd\""
                        + " reference=\"%d\" version=\"%s\"><crm_xml>%s</crm_xml></q>")
                .formatted(
                        number,
                        StatusWriter.FEATURES,
                        CibWriter.write(document).replaceAll("\n *", ""));
    }
}
