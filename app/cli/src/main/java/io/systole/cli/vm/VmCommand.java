package io.systole.cli.vm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.access.RemoteAccess;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Value;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.lifecycle.TargetHosts;
import io.systole.control.request.lifecycle.VmFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The base class of `add`, `edit` and `remove`. It reaches the hosts, reads files, and gives each [VmFailure] its exit code.
abstract class VmCommand extends ClusterCommand {
    static final List<String> EXIT_CODES =
            List.of(
                    " 0:done; with --plan: there is nothing to change",
                    " 1:a file could not be written, or the cluster refused the change",
                    "10:with --plan: something would change, without an outage",
                    "11:something would be interrupted, and --yes is missing",
                    "12:the cluster can't run the VM as it is, for example on a local disk",
                    "64:invalid usage, or the name is taken",
                    "66:there is no such domain, VM or file",
                    "69:a host does not answer, or this is not a host of the cluster",
                    "75:timed out while still in progress",
                    "77:not root",
                    "78:the definition is invalid");

    /// The size limit in bytes, in case somebody names a disk image by mistake.
    private static final int MAX_LENGTH = 1 << 20;

    VmCommand(ClusterAccess access) {
        super(access);
    }

    abstract int run() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            return run();
        } catch (VmFailure failure) {
            throw new Failure(
                    switch (failure.kind()) {
                        case FAILED -> ExitCodes.FAILED;
                        case BLOCKED -> ExitCodes.BLOCKED;
                        case USAGE -> Failure.USAGE;
                        case NOT_FOUND -> Failure.NO_INPUT;
                        case UNREACHABLE -> Failure.UNAVAILABLE;
                        case TIMEOUT -> Failure.TIMEOUT;
                        case INVALID_DEFINITION -> Failure.CONFIGURATION;
                    },
                    failure.getMessage());
        }
    }

    final TargetHosts targetHosts() {
        String name = "`systole %s`".formatted(command().name());
        var notHere =
                new Failure(
                        Failure.UNAVAILABLE,
                        name
                                + " copies files, so it needs a real host: run it as root on a host of the cluster, without --server or SYSTOLE_SERVER.");
        if (access() instanceof RemoteAccess) throw notHere;
        OperatedCluster cluster = connect();
        DomainHosts domainHosts = cluster.cluster().domainHosts().orElseThrow(() -> notHere);
        if (!domainHosts.isAllowed())
            throw new Failure(
                    Failure.NOT_ALLOWED,
                    "Only root may use %s, because it writes files on all hosts.".formatted(name));
        return new TargetHosts(cluster, domainHosts);
    }

    final Value<Path> stateDirectoryOption() {
        return options.named("--state-directory")
                .value(
                        Path.class,
                        "DIR",
                        "Where TPM state and UEFI variables are kept, on shared storage (default: beside the first disk).");
    }

    static Optional<String> absolute(Value<Path> path) {
        return path.given().map(it -> it.toAbsolutePath().normalize().toString());
    }

    static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_LENGTH);
            if (bytes.length == MAX_LENGTH)
                throw VmFailure.invalid(file + " is too large for a definition.");
            // Some editors begin a file with a byte order mark.
            return new String(bytes, UTF_8).replaceFirst("^\uFEFF", "");
        } catch (NoSuchFileException missing) {
            throw new Failure(Failure.NO_INPUT, "There is no file %s.".formatted(file));
        } catch (IOException unreadable) {
            throw new Failure(
                    Failure.NO_INPUT,
                    "%s can't be read: %s".formatted(file, unreadable.getMessage()));
        }
    }
}
