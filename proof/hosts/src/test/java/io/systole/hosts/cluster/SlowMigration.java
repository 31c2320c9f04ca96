package io.systole.hosts.cluster;

import io.systole.hosts.machine.Host;

/// A migration by libvirt that is so slow that the guest would arrive only after minutes.
public final class SlowMigration {
    private SlowMigration() {}

    /// A replacement for the agent's `migrate_to`, for [Cluster#nextTime].
    public static String of(String vm) {
        return """
        until [ -s /serial/%s ]; do sleep 0.1; done
        virsh migrate-setspeed %<s 1
        "$agent" migrate_to &
        until virsh domjobinfo %<s | grep 'Data processed: *[1-9]'; do sleep 0.1; done
        touch /run/crawling
        wait $!; code=$?
        rm /run/crawling
        virsh migrate-setspeed %<s 1000
        exit $code
        """
                .formatted(vm);
    }

    public static boolean leaves(Host source) {
        return source.attempt("test -e /run/crawling").succeeded();
    }
}
