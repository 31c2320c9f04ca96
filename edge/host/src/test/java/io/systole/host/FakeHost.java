package io.systole.host;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.host.helper.HelperService;
import io.systole.host.protocol.RootHelper;
import io.systole.host.ssh.SshHosts;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/// A host for the root helper: a directory as its root, with a `/proc` of made-up processes, and a CIB. No program really runs.
///
/// @param others answers all programs but those by which the helper reads the cluster
public record FakeHost(Path root, String name, Supplier<Element> cib, Programs others)
        implements Programs {

    public RootHelper startHelper() {
        file("proc/self/mounts", "none / ext4 rw 0 0");
        return new HelperService(this, root, root, _ -> new SshHosts(_ -> List.of("false")));
    }

    @Override
    public Result run(Duration timeout, List<String> command) throws ToolException {
        if (command.equals(List.of("crm_node", "--name"))) return new Result(0, name, "");
        if (!command.getFirst().equals("cibadmin")) return others.run(timeout, command);
        Element answer =
                command.contains("--no-children")
                        ? cib.get().withChildren(List.of())
                        : cib.get().child("configuration").orElseThrow();
        return new Result(0, CibWriter.write(answer), "");
    }

    public Path file(String path, String content) {
        try {
            return new StandIns(root).file(path, content);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// @param commandLine empty for a process that has ended
    public void process(int id, int parent, int user, String commandLine) {
        file("proc/%d/cmdline".formatted(id), commandLine.replace(' ', '\0'));
        file(
                "proc/%d/status".formatted(id),
                "PPid:\t%d\nUid:\t%d\t0\t0\t0\n".formatted(parent, user));
    }
}
