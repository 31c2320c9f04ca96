package io.systole.host.helper;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.StateCopy;
import io.systole.host.driver.LibvirtGuests;
import io.systole.host.driver.LibvirtGuests.RunningDomain;
import io.systole.host.files.FileErrors;
import io.systole.host.files.MountGuard;
import io.systole.host.state.HookTrial;
import io.systole.host.state.LibvirtHook;
import io.systole.host.state.StateKeeper;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// What the root helper does with TPM state and UEFI variables for libvirt's hook, the package and the `systole` commands.
public final class StateCommands {
    /// How long a stop waits for the storage. The agent may have only five seconds left, and its host is fenced if it is late.
    private static final Duration STOP_WAIT = Duration.ofSeconds(2);

    private final Programs programs;
    private final Path root;
    private final StateKeeper keeper;
    private final LibvirtHook hook;

    /// @param root         the directory that holds `run`, `proc` and the other system directories
    /// @param installation the directory with the package's scripts
    public StateCommands(Programs programs, Path root, Path installation) {
        this.programs = programs;
        this.root = root;
        this.keeper = new StateKeeper(root, new MountGuard(root));
        this.hook = new LibvirtHook(programs, root, installation.resolve("libvirt-hook"));
    }

    /// Restores the files before a start.
    public void prepare(Definition domain) throws IOException {
        // If this is the throw-away domain that tests the hook, record that the hook works.
        new HookTrial(programs, root).notice(domain);
        if (domain.stateCopy().isEmpty()) return;
        try {
            keeper.restore(domain, domain.stateCopy().get());
        } catch (IOException failure) {
            throw new IOException(
                    "The TPM state or UEFI variables of %s can't be restored, so it is not started here: %s."
                            .formatted(domain.name(), FileErrors.describe(failure)),
                    failure);
        }
    }

    /// Saves the files after a stop.
    ///
    /// @param late gets a warning if the save takes longer than [#STOP_WAIT]. The stop must then go on, while the save
    ///     continues
    public void release(Definition domain, Consumer<String> late) throws IOException {
        if (domain.stateCopy().isEmpty()) return;
        String message =
                "The TPM state or UEFI variables of %s %s, so it may start with older ones: %s. Check that storage.";
        // The warning is sent after STOP_WAIT, unless the end of the save has cancelled it.
        var warning =
                CompletableFuture.supplyAsync(
                                () -> domain.stateCopy().get().directory() + " is slow",
                                CompletableFuture.delayedExecutor(
                                        STOP_WAIT.toMillis(), TimeUnit.MILLISECONDS))
                        .thenAccept(it ->
                                late.accept(
                                        message.formatted(domain.name(), "are not saved yet", it)));
        try {
            keeper.release(domain, domain.stateCopy().get());
        } catch (IOException failure) {
            throw new IOException(
                    message.formatted(
                            domain.name(), "can't be saved", FileErrors.describe(failure)),
                    failure);
        } finally {
            warning.cancel(false);
        }
    }

    /// Makes the copies from this host's files, for `systole add` and `systole edit`.
    public void save(Definition definition) throws IOException {
        StateCopy copy = copy(definition);
        var guests = new LibvirtGuests(programs, root);
        LibvirtGuests.Answer answer =
                guests.running(definition.hypervisor(), List.of(definition.name()));
        String error = answer.unreadable().get(definition.name());
        if (error != null) throw new IOException(error);
        RunningDomain guest = answer.running().get(definition.name());
        // Unless the guest runs here, another host may have newer state, so only newer files are
        // saved.
        if (guest == null || guest.isInTransit()) {
            keeper.adopt(definition, copy, /* isRunning= */ false);
            return;
        }
        keeper.adopt(guest.xml(), copy, /* isRunning= */ true);
        // Name the state copy in the running domain's metadata, where the hook looks for it when
        // the
        // domain stops or migrates.
        guests.note(definition.hypervisor(), definition.name(), copy);
    }

    /// @param name `tpm` or `nvram`
    public void reset(Definition definition, String name) throws IOException {
        keeper.reset(definition, copy(definition), name);
    }

    /// Checks that state copies can be kept in a directory.
    ///
    /// @return the owner of the files that root creates there
    public String tryDirectory(Path directory) throws IOException {
        return keeper.tryDirectory(directory);
    }

    public void tryHook() throws IOException {
        hook.test();
    }

    public void installHook() throws IOException {
        hook.install();
    }

    private static StateCopy copy(Definition definition) throws IOException {
        return definition
                .stateCopy()
                .orElseThrow(
                        () -> new IOException("the definition names no directory for its state"));
    }
}
