package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.NameValue;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.OperationDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.model.LenientParser;
import io.systole.model.Score;
import io.systole.model.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Defines the resources a bundle implies: containers, addresses, connections and the clone of the bundled primitive.
///
/// All names and values mirror Pacemaker's, down to each space. The digests of these definitions are compared with those of
/// running resources, so any difference would restart the containers.
final class BundleParts {
    private final BundleLayout layout;
    private final String id;

    BundleParts(BundleLayout layout) {
        this.layout = layout;
        this.id = layout.definition().id();
    }

    String replicaId(int replica) {
        return id + "-" + replica;
    }

    CloneDefinition innerClone(PrimitiveDefinition primitive) {
        boolean promotable = layout.promotedMax() > 0;
        var meta = new ArrayList<NameValue>();
        meta.add(pair("ordered", "true"));
        meta.add(pair("clone-max", Integer.toString(layout.replicas())));
        meta.add(pair("clone-node-max", Integer.toString(layout.perHost())));
        meta.add(pair("globally-unique", Boolean.toString(layout.perHost() > 1)));
        if (promotable) {
            meta.add(pair("promotable", "true"));
            meta.add(pair("promoted-max", Integer.toString(layout.promotedMax())));
        }
        String cloneId = toXmlId(id + (promotable ? "-master" : "-clone"));
        return new CloneDefinition(
                Map.of("id", cloneId),
                List.of(block(meta)),
                /* instanceAttributes= */ List.of(),
                /* utilization= */ List.of(),
                /* legacyMaster= */ false,
                primitive);
    }

    PrimitiveDefinition container(int replica) {
        String engine = layout.definition().engine();
        var parameters = new ArrayList<NameValue>();
        layout.container("image").ifPresent(image -> parameters.add(pair("image", image)));
        parameters.add(pair("allow_pull", "true"));
        parameters.add(pair("force_kill", "false"));
        parameters.add(pair("reuse", "false"));
        parameters.add(
                pair("run_opts", engine.equals("rkt") ? rktOptions(replica) : runOptions(replica)));
        parameters.add(pair("mount_points", mountPoints(replica)));
        layout.container("run-command")
                .or(() -> layout.definition().primitive().map(_ -> "/usr/sbin/pacemaker-remoted"))
                .ifPresent(command -> parameters.add(pair("run_cmd", command)));
        parameters.add(pair("monitor_cmd", "/bin/true"));
        return primitive(toXmlId(id + "-" + engine + "-" + replica), engine, parameters);
    }

    PrimitiveDefinition address(String address) {
        var parameters = new ArrayList<NameValue>();
        parameters.add(pair("ip", address));
        layout.network("host-interface").ifPresent(nic -> parameters.add(pair("nic", nic)));
        parameters.add(pair("cidr_netmask", layout.network("host-netmask").orElse("32")));
        return primitive(toXmlId(id + "-ip-" + address), "IPaddr2", parameters);
    }

    /// Returns the connection to a replica's node. Without an IP range its address is the placeholder `#uname`, which is
    /// replaced by the host of the container once that is placed.
    PrimitiveDefinition connection(String name, int replica, String container) {
        return ImplicitConnection.to(name)
                .launchedBy(container)
                .parameter("addr", Optional.of(layout.address(replica).orElse("#uname")))
                .parameter("port", Optional.of(layout.port()))
                .definition();
    }

    private PrimitiveDefinition primitive(String name, String agent, List<NameValue> parameters) {
        var attributes = new LinkedHashMap<String, String>();
        attributes.put("id", name);
        attributes.put("class", "ocf");
        attributes.put("provider", "heartbeat");
        attributes.put("type", agent);
        OperationDefinition monitor =
                ImplicitConnection.operation(
                        Task.MONITOR,
                        /* interval= */ "60s",
                        /* timeout= */ "",
                        name + "-monitor-60s");
        return new PrimitiveDefinition(
                attributes,
                /* metaAttributes= */ List.of(),
                /* instanceAttributes= */ List.of(block(parameters)),
                /* utilization= */ List.of(),
                List.of(monitor),
                /* template= */ Optional.empty());
    }

    private String runOptions(int replica) {
        var options = new StringBuilder();
        if (layout.definition().engine().equals("docker")) options.append(" --restart=no");
        if (!layout.addresses().isEmpty()) options.append(" -h ").append(replicaId(replica));
        options.append(" -e PCMK_stderr=1");
        layout.container("network").ifPresent(network -> options.append(" --net=").append(network));
        options.append(" -e PCMK_remote_port=").append(layout.port());
        for (var mount : layout.mounts()) {
            options.append(" -v ")
                    .append(source(mount, replica))
                    .append(':')
                    .append(mount.target());
            mount.options().ifPresent(it -> options.append(':').append(it));
        }
        for (var port : layout.ports()) appendPort(options, port, replica);
        layout.container("options").ifPresent(it -> options.append(' ').append(it));
        return options.append(' ').append(hostEntries()).toString();
    }

    private String rktOptions(int replica) {
        var options = new StringBuilder();
        if (!layout.addresses().isEmpty())
            options.append(" --hostname=").append(replicaId(replica));
        options.append(" --environment=PCMK_stderr=1");
        layout.container("network").ifPresent(network -> options.append(" --net=").append(network));
        options.append(" --environment=PCMK_remote_port=").append(layout.port());
        int volume = 0;
        for (var mount : layout.mounts()) {
            options.append(
                    " --volume vol%s,kind=host,source=%s"
                            .formatted(volume, source(mount, replica)));
            mount.options().ifPresent(it -> options.append(',').append(it));
            options.append(" --mount volume=vol%s,target=%s".formatted(volume++, mount.target()));
        }
        String address = layout.address(replica).map(it -> it + ":").orElse("");
        for (var port : layout.ports())
            options.append(" --port=%s:%s%s".formatted(port.target(), address, port.source()));
        layout.container("options").ifPresent(it -> options.append(' ').append(it));
        return options.append(' ').append(hostEntries()).toString();
    }

    private void appendPort(StringBuilder options, BundleLayout.Port port, int replica) {
        var address = layout.address(replica);
        if (address.isPresent()) {
            options.append(" -p %s:%s:%s".formatted(address.get(), port.source(), port.target()));
        } else if (layout.container("network").filter("host"::equals).isEmpty()) {
            options.append(" -p %s:%s".formatted(port.source(), port.target()));
        }
    }

    /// Every container can resolve all others by name. `add-host=false` only changes the command-line option that passes the
    /// names (a quirk of Pacemaker).
    private String hostEntries() {
        boolean addHost =
                !layout.definition().engine().equals("rkt")
                        && layout.network("add-host").flatMap(LenientParser::bool).orElse(true);
        var entries = new StringBuilder();
        for (int replica = 0; replica < layout.addresses().size(); replica++) {
            String address = layout.addresses().get(replica);
            if (addHost) entries.append(" --add-host=%s:%s".formatted(replicaId(replica), address));
            else entries.append(" --hosts-entry=%s=%s".formatted(address, replicaId(replica)));
        }
        return entries.toString();
    }

    private String mountPoints(int replica) {
        var points = new ArrayList<String>();
        for (var mount : layout.mounts())
            if (mount.perReplica()) points.add(source(mount, replica));
        return String.join(",", points);
    }

    private String source(BundleLayout.Mount mount, int replica) {
        return mount.perReplica() ? mount.source() + "/" + replicaId(replica) : mount.source();
    }

    private NameValue pair(String name, String value) {
        return new NameValue(id + "-" + name, name, value);
    }

    private NameValueBlock block(List<NameValue> pairs) {
        return new NameValueBlock(id + "-implied", Score.ZERO, /* rule= */ Optional.empty(), pairs);
    }

    /// Replaces characters that are invalid in an XML id by dots, at the start by an underscore.
    static String toXmlId(String name) {
        var legal = new StringBuilder(name.length());
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean opens = Character.isLetter(c) || c == '_';
            boolean follows = opens || Character.isDigit(c) || c == '-' || c == '.';
            if (i == 0) legal.append(opens ? c : '_');
            else legal.append(follows ? c : '.');
        }
        return legal.toString();
    }
}
