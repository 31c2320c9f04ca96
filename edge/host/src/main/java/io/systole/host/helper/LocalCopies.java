package io.systole.host.helper;

import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.replication.CopyExchange;
import io.systole.control.guest.vm.StorageResources;
import io.systole.host.driver.LocalDefinitions;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The files and threads of a real host, for the [CopyExchange] of its root helper.
record LocalCopies(LocalDefinitions definitions, StorageResources.OnHost storage)
        implements CopyExchange.ThisHost {
    @Override
    public Optional<DefinitionCopy> copy(Guest vm) throws IOException {
        return definitions.of(vm).map(LocalDefinitions.Entry::copy);
    }

    @Override
    public boolean isShared(Guest vm) {
        return storage.isShared(ConfiguredVms.file(vm));
    }

    @Override
    public List<NodeName> inParallel(
            List<NodeName> hosts, Duration timeout, Predicate<NodeName> action) {
        var results = new LinkedHashMap<NodeName, CompletableFuture<Boolean>>();
        for (NodeName host : hosts)
            results.put(
                    host,
                    CompletableFuture.supplyAsync(
                                    () -> action.test(host), Thread::startVirtualThread)
                            .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS));
        return results.entrySet().stream()
                .filter(it -> it.getValue().join())
                .map(it -> it.getKey())
                .toList();
    }
}
