package io.systole.schedulerd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.libqb.IpcClient;
import io.systole.pacemaker.wire.Layout;
import io.systole.pacemaker.wire.MessageWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/// Answers a few questions of its own: from this run the Java machine learns what a daemon needs at its start.
public final class Practice {
    private static final int BUFFER_SIZE = 128 * 1024;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private Practice() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("systole-practice");
        var settings =
                Settings.ofEnvironment(Map.of())
                        .forPractice("systole-practice-" + ProcessHandle.current().pid(), folder);
        var log = new PacemakerLog(Optional.of(folder.resolve("log")), "localhost");
        var daemon = new SchedulerDaemon(settings, log, InstantSource.system());
        var serving = Thread.ofPlatform().start(daemon::run);
        try (var client = new IpcClient(settings.service(), BUFFER_SIZE)) {
            for (String policy : new String[] {"pacemaker", "continuity"}) ask(client, policy);
        } finally {
            daemon.stop();
            serving.join();
            try (var files = Files.list(folder)) {
                for (Path file : files.toList()) Files.delete(file);
            }
            Files.delete(folder);
        }
    }

    private static void ask(IpcClient client, String policy) throws IOException {
        String question =
                "<request crm_task=\"pe_calc\" reference=\"1\" version=\"3.20.5\"><crm_xml>%s</crm_xml></request>"
                        .formatted(document(policy));
        MessageWriter.request(Layout.UNTIL_3_0_0, 1, question, Integer.MAX_VALUE)
                .forEach(client::send);
        if (client.event(PATIENCE).isEmpty())
            throw new IllegalStateException("no answer came within " + PATIENCE);
    }

    /// The cluster of the example, of which a host is to be emptied.
    private static String document(String policy) throws IOException {
        try (var in = Practice.class.getResourceAsStream("/io/systole/examples/founding/cib.xml")) {
            if (in == null) throw new IOException("the example is not packed with the program");
            String node = "<node id=\"1\" uname=\"xen1\"";
            return new String(in.readAllBytes(), UTF_8)
                    .replace(
                            "<nvpair id=\"option-cluster-name\"",
                            "<nvpair id=\"policy\" name=\"scheduling-policy\" value=\"%s\"/><nvpair id=\"option-cluster-name\""
                                    .formatted(policy))
                    .replace(
                            node + "/>",
                            node
                                    + "><instance_attributes id=\"drain\"><nvpair id=\"standby\" name=\"standby\" value=\"on\"/>"
                                    + "</instance_attributes></node>");
        }
    }
}
