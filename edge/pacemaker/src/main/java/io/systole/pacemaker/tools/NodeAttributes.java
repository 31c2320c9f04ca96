package io.systole.pacemaker.tools;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Sets and deletes transient node attributes with `attrd_updater`, for the scheduler daemon.
///
/// The methods return at once; the result appears in a later CIB.
public interface NodeAttributes {
    /// Sets an attribute, which lasts until the node leaves the cluster.
    void set(String node, String name, String value);

    void delete(String node, String name);

    /// Makes Pacemaker write all attributes of all nodes to the CIB again.
    void refresh();

    /// @param log receives the first failure, and no other until `attrd_updater` has succeeded again
    static NodeAttributes byTool(Programs programs, Consumer<String> log) {
        return new ByTool(programs, log, new AtomicBoolean());
    }

    record ByTool(Programs programs, Consumer<String> log, AtomicBoolean isFailing)
            implements NodeAttributes {
        private static final Duration LIMIT = Duration.ofSeconds(30);

        @Override
        public void set(String node, String name, String value) {
            run("--node", node, "--name", name, "--update", value);
        }

        @Override
        public void delete(String node, String name) {
            run("--node", node, "--name", name, "--delete");
        }

        @Override
        public void refresh() {
            run("--refresh");
        }

        private void run(String... what) {
            var command = new ArrayList<>(List.of("attrd_updater"));
            command.addAll(List.of(what));
            Thread.ofPlatform().daemon().name("attribute").start(() -> runAndLog(command));
        }

        private void runAndLog(List<String> command) {
            try {
                var result = programs.run(LIMIT, command);
                if (result.exitCode() == 0) isFailing.set(false);
                else
                    failed(
                            command,
                            "exit code %d %s".formatted(result.exitCode(), result.errors()));
            } catch (ToolException failure) {
                failed(command, String.valueOf(failure.getMessage()));
            }
        }

        private void failed(List<String> command, String cause) {
            if (!isFailing.getAndSet(true))
                log.accept(
                        "Node attributes can't be written, so crm_mon may show outdated notices and fail counts: `%s` has failed (%s). Scheduling continues; check that pacemaker-attrd runs."
                                .formatted(String.join(" ", command), cause.strip()));
        }
    }
}
