package io.systole.cli.access;

import io.systole.cli.command.Command;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Value;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.view.HostState;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.UsageMessageSpec;

/// The base class of commands that work on a running cluster. It adds the option `--server`, connects, and validates the names of
/// hosts and VMs.
public abstract class ClusterCommand extends Command {
    private final ClusterAccess access;
    private final Options common = new Options();

    private final Value<String> server =
            common.named("--server")
                    .text(
                            "URL",
                            "A host of the cluster, as https://xen1:7410 (default: SYSTOLE_SERVER, or the cluster of this host).");

    protected ClusterCommand(ClusterAccess access) {
        this.access = access;
    }

    @Override
    protected final UsageMessageSpec describe(
            String name, String header, List<String> exitCodes, String... examples) {
        var usage = super.describe(name, header, exitCodes, examples);
        common.addTo(command());
        return usage;
    }

    public final ClusterAccess access() {
        return server.given().<ClusterAccess>map(RemoteAccess::new).orElse(access);
    }

    public final OperatedCluster connect() {
        var cluster = access().connect();
        if (!CibValues.isAnyHostOnline(cluster.document()))
            err().println("Warning: " + HostState.NOT_JOINED + ".");
        return cluster;
    }

    public static NodeName host(OperatedCluster cluster, String name) {
        var known = cluster.snapshot().hosts().stream().map(NodeName::value).toList();
        if (known.contains(name)) return new NodeName(name);
        throw new Failure(
                Failure.NO_INPUT, NameLookup.unknownHost(cluster.document(), name, known));
    }

    /// Returns the name if it is one of these VMs or resources.
    public static String vm(OperatedCluster cluster, String name, List<String> known) {
        if (known.contains(name)) return name;
        throw new Failure(Failure.NO_INPUT, NameLookup.unknownVm(cluster.document(), name, known));
    }

    /// Validates and returns the VM's name, for a command with the arguments `VM HOST`. Reports if the two are swapped.
    public final String vm(
            OperatedCluster cluster, Value<String> name, Value<String> host, List<String> known) {
        String given = name.given().orElseThrow();
        Optional<String> swapped =
                host.given()
                        .flatMap(it ->
                                NameLookup.swapped(
                                        cluster.document(), command().name(), given, it));
        if (swapped.isPresent()) throw new Failure(Failure.NO_INPUT, swapped.get());
        return vm(cluster, given, known);
    }

    public static List<NodeName> hosts(OperatedCluster cluster, Options.Values<String> names) {
        return names.given().stream().map(name -> host(cluster, name)).distinct().toList();
    }

    /// Returns the name if it is known.
    ///
    /// @throws Failure if it is not
    public static String known(String kind, String name, List<String> known) {
        if (known.contains(name)) return name;
        throw new Failure(Failure.NO_INPUT, NameLookup.unknown(kind, name, known));
    }
}
