package io.systole.cli.vm;

import io.systole.cib.document.Element;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.control.definition.Definition.Disk;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.edit.ActiveOnHost;
import io.systole.control.edit.CibDocument;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Where disks and definitions lie: on a resource of the cluster, on other shared storage, or on one host.
final class Storage {
    private static final String SHARED_TYPES =
            "network|nfs4?|cifs|smb3|ceph|gfs2|ocfs2|lustre|gpfs|beegfs|virtiofs|9p|fuse\\.(glusterfs|ceph.*|mfs|moosefs|lizardfs)";

    /// On another host such a name means another disk.
    private static final String KERNEL_NAMES = "/dev/(sd|vd|xvd|hd|nvme|md|loop|dm-)[^/]*";

    /// @param resource the primitive, or its clone
    private record Provider(String directory, String resource) {}

    private final Hosts hosts;
    private final Element document;
    private final List<Provider> providers = new ArrayList<>();
    private final Map<NodeName, Map<Call, Reply>> places;

    /// @param sources all that will be asked about
    Storage(Hosts hosts, Stream<String> sources) {
        Snapshot cluster = hosts.cluster.snapshot();
        this.hosts = hosts;
        this.document = cluster.document();
        List<Call> calls = sources.distinct().map(it -> new Call(Verb.LOCATE, it)).toList();
        this.places = hosts.read(hosts.online(), _ -> calls);
        for (Element top : CibDocument.entries(document, "resources").toList())
            top.everything()
                    .filter(it -> it.is("primitive"))
                    .forEach(it -> note(cluster, it.id(), top.is("group") ? it.id() : top.id()));
        providers.sort(Comparator.comparingInt(it -> -it.directory().length()));
    }

    private void note(Snapshot cluster, String primitive, String resource) {
        Map<String, String> own = cluster.observe().parameters(primitive, hosts.here);
        // In a clone only the instances have parameters.
        Map<String, String> parameters =
                own.isEmpty() ? cluster.observe().parameters(primitive + ":0", hosts.here) : own;
        if (!parameters.containsKey("directory") && !parameters.containsKey("vgname")) return;
        String agent = cluster.observe().agent(primitive).map(it -> it.type()).orElse("");
        String volume = parameters.containsKey("lvname") ? "/" + parameters.get("lvname") : "";
        if (agent.equals("Filesystem"))
            providers.add(new Provider(parameters.get("directory") + "/", resource));
        if (agent.equals("LVM-activate"))
            providers.add(
                    new Provider("/dev/" + parameters.get("vgname") + volume + "/", resource));
    }

    private Reply place(String source, NodeName host) {
        return Hosts.reply(places, host, new Call(Verb.LOCATE, source));
    }

    private String type(String source, NodeName host) {
        return place(source, host).text().split(" ", 2)[0];
    }

    Optional<String> resource(String source, NodeName host) {
        String real = place(source, host).text().replaceFirst("^\\S* ", "").strip();
        return providers.stream()
                .filter(it ->
                        Stream.of(real, source)
                                .anyMatch(path ->
                                        (path + "/")
                                                .startsWith(it.directory().replaceAll("/+", "/"))))
                .map(Provider::resource)
                .findFirst();
    }

    boolean isShared(String source, NodeName host) {
        return resource(source, host).isPresent() || type(source, host).matches(SHARED_TYPES);
    }

    /// The hosts on which a definition is read and written, the preferred one first. On shared storage that is only one, and never
    /// one where it is not mounted.
    List<NodeName> keepers(String file, NodeName preferred) {
        Optional<String> resource = resource(file, preferred);
        var able = new ArrayList<>(hosts.answering());
        resource.ifPresent(it -> able.retainAll(ActiveOnHost.hosts(document, it)));
        if (able.isEmpty())
            throw new Failure(
                    ExitCodes.BLOCKED,
                    "%s lies on %s, which runs nowhere. Start that first."
                            .formatted(file, resource.orElseThrow()));
        able.sort(Comparator.comparing(it -> !it.equals(preferred)));
        return isShared(file, preferred) ? List.of(able.getFirst()) : able;
    }

    /// The resources that provide the disks.
    ///
    /// @throws Failure if another host could not use one of them, unless that is overridden
    List<String> resources(String vm, List<Disk> disks, NodeName home, boolean isForced) {
        for (Disk disk : isForced ? List.<Disk>of() : disks)
            obstacle(disk, home)
                    .ifPresent(it -> {
                        throw new Failure(
                                ExitCodes.BLOCKED,
                                "%s could not run on every host: %s If the hosts that may run it do share this file, add --force.\nNothing has been changed."
                                        .formatted(vm, it));
                    });
        return disks.stream()
                .flatMap(it -> resource(it.source(), home).stream())
                .distinct()
                .toList();
    }

    private Optional<String> obstacle(Disk disk, NodeName home) {
        String source = disk.source();
        Optional<String> resource = resource(source, home);
        var lacking = new ArrayList<>(hosts.online());
        resource.ifPresent(it -> lacking.retainAll(ActiveOnHost.hosts(document, it)));
        lacking.removeIf(it -> place(source, it).isOk());
        boolean isLocal =
                !isShared(source, home)
                        && (!type(source, home).equals("block") || source.matches(KERNEL_NAMES));
        if (disk.isWritable() && isLocal && !lacking.contains(home))
            return Optional.of(
                    "its disk %s is local to %s (%s). Move it to shared storage."
                            .formatted(source, home, type(source, home)));
        if (lacking.isEmpty()) return Optional.empty();
        return Optional.of(
                "%s is missing on %s. Make it available there, or %s."
                        .formatted(
                                source,
                                NameList.and(lacking),
                                disk.isWritable()
                                        ? "move it to shared storage"
                                        : "remove it from the VM"));
    }
}
