package io.systole.hosts.distribution;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import io.systole.hosts.cluster.Packages;
import io.systole.hosts.machine.Hosts;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/// Skips a test class if the image of the machines or the Debian package is missing.
final class RealMachines implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (!Machine.Image.USER_MODE_LINUX.isMade())
            return disabled("machines need an image: run .ci/run machines as root");
        if (!Hosts.tree().equals(Path.of("/")))
            return disabled("machines have Debian 13 anyway: run this test without on-debian 13");
        try {
            Packages.systole();
            return enabled("machines can be booted");
        } catch (TestAbortedException missing) {
            return disabled(missing.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
