package io.systole.pacemaker.tools;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Sets and deletes attributes of nodes that last until the node leaves the cluster, by `attrd_updater`.
///
/// Returns at once; what comes of it is seen in the next document.
public interface NodeAttributes {
    void set(String node, String name, String value);

    void delete(String node, String name);

    /// Has all attributes of all nodes written to the document again.
    void refresh();

    static NodeAttributes byTool() {
        return new ByTool();
    }

    record ByTool() implements NodeAttributes {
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

        private static void run(String... what) {
            var command = new ArrayList<>(List.of("attrd_updater"));
            command.addAll(List.of(what));
            try {
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
            } catch (IOException missing) {
                // Deciding goes on without it.
            }
        }
    }
}
