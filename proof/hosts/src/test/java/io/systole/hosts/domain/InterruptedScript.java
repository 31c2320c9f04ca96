package io.systole.hosts.domain;

import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.util.concurrent.CompletableFuture;

/// A shell script on a host that is held up before one of its calls of `virsh`, so that a test can disturb it there.
public final class InterruptedScript {
    private static final String DIRECTORY = "/run/interrupted";

    /// Stands in for `virsh`. It holds up the first call that matches the pattern, and then takes an exit code if that is to fail.
    /// A backup of the disk `hdb` is paused as soon as it begins, if the script is to be held up at the next call.
    @SuppressWarnings("InlineFormatString") // A script, which would hide the constructor's steps.
    private static final String VIRSH =
            """
            #!/bin/bash
            cd %1$s
            if [[ $* == %2$s && ! -e held ]]; then
                touch held
                until [[ -e verdict ]]; do sleep 0.1; done
                [[ $(<verdict) == 0 ]] || exit 1
            fi
            if [[ $1 != backup-begin || %3$s == false ]]; then exec /usr/bin/virsh "$@"; fi
            node=$(/usr/bin/virsh qemu-monitor-command "$2" --hmp 'info block' | grep -o 'libvirt-[0-9]*-format' | tail -n 1)
            for verb in pause resume; do
                echo "qemu-monitor-command $2 '{\\"execute\\": \\"job-$verb\\", \\"arguments\\": {\\"id\\": \\"backup-hdb-$node\\"}}'" >$verb
            done
            exec /usr/bin/virsh "$*; $(<pause)"
            """;

    private final Host host;
    private final CompletableFuture<Command> running;

    /// Returns when the script is held up.
    ///
    /// @param call a pattern of bash for the arguments of `virsh`
    /// @param pausesBackup whether a backup that the script begins lasts until [#finish]
    public InterruptedScript(Host host, String script, String call, boolean pausesBackup) {
        this.host = host;
        host.run("rm -rf %1$s; mkdir %1$s".formatted(DIRECTORY));
        host.write(DIRECTORY + "/virsh", VIRSH.formatted(DIRECTORY, call, pausesBackup));
        host.run("chmod +x %s/virsh".formatted(DIRECTORY));
        running =
                CompletableFuture.supplyAsync(
                        () -> host.attempt("PATH=%s:$PATH; %s".formatted(DIRECTORY, script)),
                        Thread::startVirtualThread);
        until(
                "the script calls virsh " + call,
                () ->
                        running.isDone()
                                || host.attempt("test -e %s/held".formatted(DIRECTORY))
                                        .succeeded());
        if (running.isDone())
            throw new AssertionError(
                    "The script never called virsh " + call + ": " + running.join());
    }

    /// Lets the script run to its end.
    ///
    /// @param fails whether the call that was held up fails without any effect
    public Command finish(boolean fails) {
        host.run(
                "cd %s; [ ! -e resume ] || virsh \"$(<resume)\"; echo %d >next; mv next verdict"
                        .formatted(DIRECTORY, fails ? 1 : 0));
        return running.join();
    }
}
