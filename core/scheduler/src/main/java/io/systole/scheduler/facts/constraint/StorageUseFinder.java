package io.systole.scheduler.facts.constraint;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.storage.StoragePaths;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.facts.storage.StorageUse.Evidence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the storage that a VM or a layer of storage uses on its own host.
final class StorageUseFinder {
    private static final List<String> VM_PATHS = List.of("config", "xmfile", "snapshot");
    private static final List<String> STORAGE_PATHS =
            List.of("device", "encrypted_dev", "directory");

    /// The agents that may follow storage in a group, without making that group a service.
    private static final Pattern HOST_DAEMONS =
            Pattern.compile(
                    "libvirtd.*|virt\\w+d(\\.service)?|controld|lvmlockd|clvmd?|o2cb|symlink|Delay");

    private final Inventory inventory;
    private final TieGraph graph;
    private final StoragePaths paths;
    private final Map<String, Primitive> primitives = new LinkedHashMap<>();
    private final List<Primitive> servers;
    private final Map<Primitive, Boolean> exported = new HashMap<>();

    StorageUseFinder(Inventory inventory, TieGraph graph) {
        this.inventory = inventory;
        this.graph = graph;
        paths = new StoragePaths(inventory, Optional.empty());
        for (Resource top : inventory.topLevel())
            for (Primitive it : top.configuredPrimitives()) primitives.put(it.baseId(), it);
        servers =
                primitives.values().stream()
                        .filter(it -> !it.isVm() && it.agent().exportsStorage())
                        .toList();
    }

    List<Primitive> users() {
        return primitives.values().stream()
                .filter(it ->
                        it.isVm()
                                || it.agent().isStorage()
                                || locksVolumes(it)
                                || it.meta(StorageUse.SETTING).isPresent())
                .toList();
    }

    /// Returns the storage of the user, each with the best evidence.
    Map<Primitive, Evidence> of(Primitive user) {
        var found = new LinkedHashMap<Primitive, Evidence>();
        Map<String, String> parameters = inventory.parameters(user, Optional.empty());
        listedIn(StorageUse.SETTING, user).forEach(it -> found.put(it, new Evidence.Setting()));
        addByPaths(user, parameters, found);
        if (!user.isVm()) addLockManager(user, parameters, found);
        listedIn(StorageUse.NOTE, user)
                .forEach(it -> found.putIfAbsent(it, new Evidence.Definition()));
        if (!hasValidSetting(user) && (user.isVm() || !StoragePaths.isNetworkMount(parameters)))
            addPresumed(user, found);
        found.remove(user);
        return found;
    }

    /// A misspelled id may stand for any storage.
    private boolean hasValidSetting(Primitive user) {
        return user.meta(StorageUse.SETTING)
                .filter(value ->
                        !value.isBlank()
                                && ids(value)
                                        .allMatch(it ->
                                                it.equals(StorageUse.NONE)
                                                        || named(it).isPresent()))
                .isPresent();
    }

    private List<Primitive> listedIn(String attribute, Primitive user) {
        return user.meta(attribute)
                .map(list -> ids(list).flatMap(it -> named(it).stream()).toList())
                .orElse(List.of());
    }

    private static Stream<String> ids(String list) {
        return Stream.of(list.split("[ ,]+")).filter(it -> !it.isEmpty());
    }

    /// Returns the primitive of this id; of a group or clone, its last storage or else its last member.
    Optional<Primitive> named(String id) {
        return Optional.ofNullable(primitives.get(id))
                .or(() ->
                        inventory.resource(id).stream()
                                .flatMap(it -> it.configuredPrimitives().stream())
                                .reduce((best, next) ->
                                        next.agent().isStorage() || !best.agent().isStorage()
                                                ? next
                                                : best));
    }

    private void addByPaths(
            Primitive user, Map<String, String> parameters, Map<Primitive, Evidence> found) {
        for (String name : user.isVm() ? VM_PATHS : STORAGE_PATHS) {
            String value = parameters.getOrDefault(name, "");
            if (!value.startsWith("/")) continue;
            String path = name.equals("directory") ? value.replaceFirst("[^/]+/*$", "") : value;
            // Other hosts may mount an export at the server's own path.
            var providers = new ArrayList<Primitive>(1);
            for (var it : paths.providers(path, List::of))
                named(it.primitive()).ifPresent(providers::add);
            providers.removeIf(it -> user.isVm() && !(it.top() instanceof Clone) && isExported(it));
            only(providers)
                    .ifPresent(it -> found.putIfAbsent(it, new Evidence.Parameter(name, value)));
        }
    }

    /// Several providers are alternatives, as for two sites.
    private static Optional<Primitive> only(List<Primitive> providers) {
        return providers.size() == 1 ? Optional.of(providers.getFirst()) : Optional.empty();
    }

    private static boolean locksVolumes(Primitive it) {
        return List.of("lvmlockd", "clvm", "clvmd").contains(it.agent().type());
    }

    private void addLockManager(
            Primitive user, Map<String, String> parameters, Map<Primitive, Evidence> found) {
        for (var it :
                List.of(
                        new Evidence.Parameter("fstype", parameters.getOrDefault("fstype", "")),
                        new Evidence.Parameter(
                                "vg_access_mode", parameters.getOrDefault("vg_access_mode", "")),
                        new Evidence.Parameter("type", user.agent().type()))) {
            String agents =
                    switch (it.name() + "=" + it.value()) {
                        case "fstype=gfs2",
                                "fstype=ocfs2",
                                "type=lvmlockd",
                                "type=clvm",
                                "type=clvmd" ->
                                "controld";
                        case "vg_access_mode=lvmlockd" -> "lvmlockd";
                        case "vg_access_mode=clvmd" -> "clvm";
                        default -> "";
                    };
            if (!agents.isEmpty())
                only(primitives.values().stream()
                                .filter(other -> other.agent().type().startsWith(agents))
                                .toList())
                        .ifPresent(manager -> found.putIfAbsent(manager, it));
        }
    }

    private void addPresumed(Primitive user, Map<Primitive, Evidence> found) {
        for (List<TieGraph.Tie> ties : List.of(graph.orderings(user), graph.colocations(user)))
            for (TieGraph.Tie tie : ties)
                for (Primitive it : storageIn(tie.target(), user))
                    if (!found.containsKey(it) && mayUse(user, it))
                        found.put(it, new Evidence.Constraint(tie.id()));
    }

    /// Leaves out the storage of another group that a service in it uses: that service is what the constraint means.
    private static List<Primitive> storageIn(Resource target, Primitive user) {
        List<Primitive> members = target.configuredPrimitives();
        if (members.size() == 1)
            return members.getFirst().agent().isStorage() ? members : List.of();
        Stream<Primitive> meant =
                target.includes(user)
                        ? members.stream().takeWhile(it -> it != user)
                        : members.reversed().stream()
                                .takeWhile(it ->
                                        it.agent().isStorage()
                                                || HOST_DAEMONS
                                                        .matcher(it.agent().type())
                                                        .matches());
        return meant.filter(it -> it.agent().isStorage()).toList();
    }

    private boolean mayUse(Primitive user, Primitive storage) {
        boolean isLowerLayer =
                user.isVm()
                        ? !isExported(storage)
                        : user.agent().isStorage()
                                && !user.agent().isDrbd()
                                && !storage.agent().isFileSystem()
                                && !storage.agent().equals(user.agent());
        boolean hasEnoughCopies =
                !(user.top() instanceof Clone)
                        || (storage.top() instanceof Clone clone
                                && (!clone.isPromotable() || clone.copies().promotedMax() > 1));
        return isLowerLayer
                && hasEnoughCopies
                && !graph.areSeparate(user, storage)
                && !graph.startsAfter(storage, user, /* isPromoted= */ false, _ -> true);
    }

    private boolean isExported(Primitive storage) {
        return exported.computeIfAbsent(
                storage,
                _ ->
                        servers.stream()
                                .anyMatch(it ->
                                        graph.startsAfter(
                                                        it,
                                                        storage,
                                                        /* isPromoted= */ false,
                                                        _ -> true)
                                                || graph.runsWith(
                                                        it, storage, /* isPromoted= */ false)));
    }
}
