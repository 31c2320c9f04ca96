package io.systole.host.definition;

import io.systole.cib.status.DefinitionVersion;
import io.systole.cib.status.OutdatedDisk;
import io.systole.control.CibStore;
import io.systole.control.guest.facts.CopyReport;
import io.systole.control.guest.migration.PrecheckFormat;
import io.systole.control.guest.replication.DefinitionHelper;
import io.systole.host.protocol.ConfigurationToken;
import io.systole.host.protocol.GuestReportFormat;
import io.systole.host.protocol.HelperRequest;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The [DefinitionHelper] of a real host, which sends each request to the root helper. Not thread-safe.
public final class HelperDefinitions implements DefinitionHelper {
    private final RootHelper helper;
    private final CibStore cluster;
    private final ConfigurationToken token = new ConfigurationToken();

    public HelperDefinitions(RootHelper helper, CibStore cluster) {
        this.helper = helper;
        this.cluster = cluster;
    }

    @Override
    public String unit() {
        return RootHelper.SOCKET;
    }

    @Override
    public Inspection inspect(List<String> vms) throws IOException {
        List<String> lines = helper.run(new HelperRequest.Guests(token(), vms));
        return new Inspection(
                GuestReportFormat.parse(lines),
                lines.stream().flatMap(it -> PrecheckFormat.parse(it).stream()).toList());
    }

    @Override
    public Copies compare(Map<String, DefinitionVersion> versions) throws IOException {
        return parseCopies(helper.run(new HelperRequest.Copies(token(), versions)));
    }

    @Override
    public Copies fetch(Map<String, DefinitionVersion> versions, List<NodeName> sources)
            throws IOException {
        return parseCopies(helper.run(new HelperRequest.Fetch(token(), names(sources), versions)));
    }

    @Override
    public List<OutdatedDisk> compareImages(
            String vm, DefinitionVersion current, List<NodeName> witnesses) throws IOException {
        return helper.run(new HelperRequest.Images(token(), names(witnesses), vm, current)).stream()
                .flatMap(it -> OutdatedDisk.parse(it).stream())
                .toList();
    }

    @Override
    public NewerDisks findNewerImages(List<String> vms) throws IOException {
        var disks = new LinkedHashMap<String, List<OutdatedDisk>>();
        var errors = new ArrayList<String>();
        for (String line : helper.run(new HelperRequest.Newer(token(), vms))) {
            String[] words = (line + " ").split(" ", 2);
            if (words[0].equals("*")) errors.add(words[1].strip());
            else disks.put(words[0], OutdatedDisk.parse(words[1].strip()));
        }
        return new NewerDisks(disks, errors);
    }

    @Override
    public NewVersion follow(
            String vm, DefinitionVersion current, List<String> devices, List<NodeName> peers)
            throws IOException {
        List<String> lines =
                helper.run(new HelperRequest.Follow(token(), names(peers), vm, current, devices));
        // The first line is the new version, and the others are the hosts that lack it.
        return new NewVersion(
                DefinitionVersion.parse(lines.getFirst()).orElseThrow(),
                lines.stream().skip(1).map(NodeName::new).toList());
    }

    /// Parses the helper's answer. A line that begins with `* ` is an error message.
    private static Copies parseCopies(List<String> lines) {
        return new Copies(
                lines.stream().flatMap(it -> CopyReport.parse(it).stream()).toList(),
                lines.stream()
                        .filter(it -> it.startsWith("* "))
                        .map(it -> it.substring(2))
                        .toList());
    }

    /// Returns a hash of the configuration. The helper reads the configuration again only when the hash changes.
    private String token() {
        return token.of(cluster.document());
    }

    private static List<String> names(List<NodeName> hosts) {
        return hosts.stream().map(NodeName::value).toList();
    }
}
