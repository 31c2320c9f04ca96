package io.systole.cli.request;

import io.systole.cli.command.DisplayOptions;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.OutputFormat;
import io.systole.model.Interval;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The options that commands which change a cluster share, such as `--plan`, `--yes`, `--reason`, `--no-wait` and `--timeout`.
public final class ChangeOptions {
    public final Flag plan;
    public final Flag yes;
    public final Value<String> reason;
    public final Flag noWait;
    public final OutputFormat.Choice format;
    public final DisplayOptions display;
    private final Optional<Value<String>> timeout;
    private Optional<Flag> force = Optional.empty();

    public ChangeOptions(Options options) {
        this(options, /* hasTimeout= */ true);
    }

    /// @param hasTimeout false for a command that gives `--timeout` another meaning
    ChangeOptions(Options options, boolean hasTimeout) {
        plan = options.named("--plan").flag("Show what would happen, and change nothing.");
        yes = options.named("-y", "--yes").flag("Accept the interruptions that the plan shows.");
        reason = reason(options);
        noWait = options.named("--no-wait").flag("Return as soon as the cluster has the request.");
        timeout = hasTimeout ? Optional.of(timeout(options)) : Optional.empty();
        format = OutputFormat.option(options);
        display = DisplayOptions.of(options);
    }

    /// Adds `--force` for commands whose migrations have prechecks.
    public ChangeOptions withForce(Options options) {
        return withForce(
                options,
                "Migrate even if the target lacks the current definition, a disk, a bridge, the VM's network, memory, a compatible processor or the machine type, or can't restore the guest's state, and despite services that earlier migrations have broken, snapshots, backups and block jobs. Also continue if a VM loses its TPM state or UEFI variables, or can't start again because its definition names an outdated disk.");
    }

    /// Adds `--force` for commands that stop or start a VM.
    public ChangeOptions withForcedLoss(Options options) {
        return withForce(
                options,
                "Continue even if a VM loses its TPM state or UEFI variables, or can't start again because its definition names an outdated disk.");
    }

    private ChangeOptions withForce(Options options, String description) {
        force = Optional.of(options.named("--force").flag(description));
        return this;
    }

    public boolean isForced() {
        return force.filter(Flag::isGiven).isPresent();
    }

    public static Value<String> reason(Options options) {
        return options.named("--reason")
                .text("TEXT", "The reason, shown by `systole why` and `systole history`.");
    }

    static Value<String> timeout(Options options) {
        return options.named("--timeout")
                .text(
                        "TIME",
                        "How long to wait, as 90s, 10m or 2h (default: as long as it takes).");
    }

    /// Returns the deadline that `--timeout` sets, or `Instant.MAX` without it.
    public Instant deadline(Instant now) {
        return timeout.map(it -> deadline(it, now)).orElse(Instant.MAX);
    }

    static Instant deadline(Value<String> timeout, Instant now) {
        return timeout.given().map(text -> now.plus(duration(text))).orElse(Instant.MAX);
    }

    /// Parses the value of `--timeout`.
    static Duration duration(String text) {
        return duration("--timeout", text);
    }

    static Duration duration(String option, String text) {
        return Interval.parse(text)
                .orElseThrow(() ->
                        new Failure(
                                Failure.USAGE,
                                "%s needs a time such as 90s, 10m or 2h, not '%s'"
                                        .formatted(option, text)))
                .toDuration();
    }
}
