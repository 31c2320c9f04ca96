package io.systole.host.state;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.systole.control.guest.definition.StateCopy;
import io.systole.host.files.FileErrors;
import io.systole.host.files.FileStamp;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Installs and removes Systole's hook in libvirt on this host. The hook is a script that libvirt runs for each guest; it
/// restores and saves the TPM state and UEFI variables. Thread-safe.
///
/// If a security policy forbids libvirt to run a hook, no guest starts, and a restart of libvirt kills those that run. So the hook
/// exists only while it is needed, and only after a [HookTrial]. It is a regular file, because AppArmor judges the target of a link.
public final class LibvirtHook {
    /// How long an unneeded hook stays after `systole add` has installed it, because the VM comes later.
    private static final Duration RESERVATION = Duration.ofMinutes(10);

    /// The security policy may change, so a hook is tried again after this time, and after each boot.
    private static final Duration TRIAL_LIFETIME = Duration.ofDays(1);

    /// The pause after a trial without a result.
    private static final Duration RETRY = Duration.ofSeconds(25);

    private final Path hook;
    private final Path script;

    /// Holds the marker files, and the lock that keeps other processes from changing the hook at the same time. An action
    /// under the lock must have a result, so each returns the path of the hook, which nobody uses.
    private final HelperDirectories directories;

    private final HookTrial trial;

    /// The marker file of the last trial that has passed.
    private final Path passed;

    /// The marker file that keeps the hook for [#RESERVATION].
    private final Path reserved;

    /// The marker file that shows that a VM has needed the hook on this installation. No backup has it.
    private final Path needed;

    /// The file with libvirt's refusal of the hook. It outlasts a reboot.
    private final Path refusal;

    /// Why the last attempt to install the hook has failed.
    private volatile String lastFailure = "it is not installed yet";

    /// Present if libvirt could run the hook in the last trial, but the root helper that the hook starts has failed.
    private volatile Optional<String> helperFailure = Optional.empty();

    private volatile Instant lastAttempt = Instant.EPOCH;

    /// @param root   the directory that holds `etc`, `run` and `var`
    /// @param script the package's `libvirt-hook`
    public LibvirtHook(Programs programs, Path root, Path script) {
        this.hook = root.resolve(StateCopy.HOOK.substring(1));
        this.script = script;
        this.directories = new HelperDirectories(root);
        this.trial = new HookTrial(programs, root);
        this.passed = directories.untilReboot("hook-passed");
        this.reserved = directories.untilReboot("hook-reserved");
        this.needed = directories.lasting("hook-needed");
        this.refusal = directories.lasting("hook-refused");
    }

    /// Returns why libvirt may not run the hook, if the last trial has shown that.
    public Optional<String> refusal() throws IOException {
        return FileErrors.exists(refusal)
                ? Optional.of(Files.readString(refusal).strip())
                : Optional.empty();
    }

    /// Returns why this host has no hook that works, or empty if it has one.
    public Optional<String> absence() throws IOException {
        return isInstalled()
                ? helperFailure
                : refusal().or(() -> Optional.of("libvirt has no hook: " + lastFailure));
    }

    /// Returns whether the hook exists and is executable. libvirt skips a file that is not.
    public boolean isInstalled() throws IOException {
        return FileErrors.exists(hook) && Files.isExecutable(hook);
    }

    /// Finds out whether the hook works here. A host that has none is left without one.
    public synchronized void test() throws IOException {
        directories.exclusively(
                "hook",
                () -> {
                    boolean wasInstalled = isInstalled();
                    placeAndTry();
                    if (!wasInstalled) Files.deleteIfExists(hook);
                    return hook;
                });
    }

    /// Installs the hook for a VM that is about to be added.
    public synchronized void install() throws IOException {
        directories.exclusively(
                "hook",
                () -> {
                    HelperDirectories.write(reserved, "");
                    HelperDirectories.write(needed, "");
                    if (!isCurrent() || !isRecent(passed, TRIAL_LIFETIME)) placeAndTry();
                    return hook;
                });
    }

    /// Makes sure that the hook exists, unless libvirt has refused it before: each trial of a forbidden hook puts the other guests
    /// at risk for a moment, so only an operator repeats it. [#absence] reports a failure.
    public void require() throws IOException {
        // A VM needs the hook now, so the reservation has served its purpose.
        Files.deleteIfExists(reserved);
        if (!FileErrors.exists(needed)) HelperDirectories.write(needed, "");
        boolean isInstalled = isInstalled();
        if (isInstalled && isCurrent() && isRecent(passed, TRIAL_LIFETIME)) {
            helperFailure = Optional.empty(); // another process may have repeated the trial
            return;
        }
        if (!isInstalled && refusal().isPresent()) return;
        if (isWithin(RETRY, lastAttempt)) return;
        lastAttempt = Instant.now();
        // An installed hook keeps serving the guests, so the caller need not wait for its trial.
        if (isInstalled) Thread.ofPlatform().daemon().start(this::attempt);
        else attempt();
    }

    private synchronized void attempt() {
        try {
            directories.exclusively("hook", this::placeAndTry);
        } catch (IOException failure) {
            lastFailure = FileErrors.describe(failure);
        }
    }

    /// Removes the hook, which no VM needs any longer. One from a backup stays: a rebuilt cluster has no VMs until its
    /// configuration is restored, and then starts them at once.
    public synchronized void withdraw() throws IOException {
        if (!FileErrors.exists(hook, NOFOLLOW_LINKS) || !FileErrors.exists(needed)) return;
        directories.exclusively(
                "hook",
                () -> {
                    if (!isRecent(reserved, RESERVATION)) Files.deleteIfExists(hook);
                    return hook;
                });
    }

    private boolean isCurrent() throws IOException {
        return isInstalled() && !Files.isSymbolicLink(hook) && Files.mismatch(hook, script) < 0;
    }

    /// Installs the current script, and runs a trial. A new hook stays only if it passes. A hook that was there before
    /// stays unless libvirt refuses it, because guests rely on it.
    private Path placeAndTry() throws IOException {
        boolean keepsHook = isInstalled();
        // An existing hook is brought up to date even if libvirt is not available for a trial.
        if (keepsHook) place();
        trial.requireLibvirt();
        try {
            Files.deleteIfExists(passed);
            place();
            switch (trial.run()) {
                case HookTrial.Result.Passed _ -> keepsHook = true;
                case HookTrial.Result.HelperFailed(String error) -> {
                    String cause = "the hook %s fails: %s".formatted(StateCopy.HOOK, error);
                    helperFailure = Optional.of(cause);
                    Files.deleteIfExists(refusal);
                    throw new IOException(cause);
                }
                case HookTrial.Result.Refused(String error) -> {
                    keepsHook = false;
                    String cause =
                            "libvirt may not run the hook %s: %s".formatted(StateCopy.HOOK, error);
                    HelperDirectories.write(refusal, cause + "\n");
                    throw new IOException(cause);
                }
            }
        } finally {
            if (!keepsHook) Files.deleteIfExists(hook);
        }
        helperFailure = Optional.empty();
        Files.deleteIfExists(refusal);
        HelperDirectories.write(passed, "");
        return hook;
    }

    /// Installs the script atomically. The temporary file is in the parent directory, because libvirt runs each file in the
    /// hook's own.
    private void place() throws IOException {
        if (isCurrent()) return;
        Path directory = hook.resolveSibling("");
        Files.createDirectories(directory);
        Path temporary = directory.resolveSibling(".systole.new");
        Files.deleteIfExists(temporary);
        // Without the sync, a power cut could leave an empty hook, which lets each guest start
        // blank.
        Files.write(
                temporary,
                Files.readAllBytes(script),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.move(temporary, hook, StandardCopyOption.ATOMIC_MOVE);
    }

    private static boolean isRecent(Path marker, Duration lifetime) throws IOException {
        return FileStamp.of(marker)
                .filter(it -> isWithin(lifetime, it.modified().toInstant()))
                .isPresent();
    }

    private static boolean isWithin(Duration time, Instant since) {
        return Duration.between(since, Instant.now()).abs().compareTo(time) < 0;
    }
}
