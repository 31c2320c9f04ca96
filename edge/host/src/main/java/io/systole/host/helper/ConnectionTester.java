package io.systole.host.helper;

import io.systole.host.driver.LocalVm;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The part of the root helper that tests the connections over which a VM would migrate.
record ConnectionTester(Programs programs, LocalVm vm) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// @return lines of `reachable|unreachable|untested HOST REASON`
    List<String> test(List<NodeName> targets) {
        var attempts =
                targets.stream()
                        .distinct()
                        .map(it ->
                                CompletableFuture.supplyAsync(
                                        () -> test(it), Thread::startVirtualThread))
                        .toList();
        return attempts.stream().map(CompletableFuture::join).toList();
    }

    private String test(NodeName target) {
        List<String> command;
        try {
            command = vm.driver().connectionTest(vm.guest(), target);
        } catch (IOException untestable) {
            return "untested %s %s".formatted(target, untestable.getMessage());
        }
        try {
            Programs.Result result = programs.run(TIMEOUT, command);
            if (result.exitCode() == 0) return "reachable " + target;
            String text = (result.output() + "\n" + result.errors()).strip();
            if (text.isEmpty())
                text = "%s has ended with code %d".formatted(command.getFirst(), result.exitCode());
            return "unreachable %s %s"
                    .formatted(target, text.substring(text.lastIndexOf('\n') + 1));
        } catch (ToolException failure) {
            // The message of a timeout names an overload of this host.
            return "untested %s %s"
                    .formatted(
                            target,
                            failure.reason() == ToolException.Reason.TIMEOUT
                                    ? failure.getMessage().replaceFirst("\\.$", "")
                                    : command.getFirst() + " can't be run");
        }
    }
}
