package io.systole.control.assessment.status;

import static java.util.stream.Collectors.joining;

import io.systole.control.cluster.report.Autostart;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.model.Commands;
import io.systole.model.NodeName;
import io.systole.simulator.remedy.Advisor;
import io.systole.simulator.remedy.Fix;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The command that `doctor`, `audit` or `status` suggests. It can't be made from free text. It is either a [Fix], which
/// `RemedyFilter` has accepted after a simulation, or a known command that leaves the configuration alone.
public final class NextStep {
    public static final NextStep NONE = new NextStep(() -> new Content(List.of()));

    private static final String REJECTED =
            "no command is suggested, because the usual one would break a constraint, fence a host, or prevent a drain or recovery";

    /// Commands that only report, that change a program on one host, or that only withdraw a request.
    public enum Known {
        HISTORY("systole history {0}"),
        WHY_NOT("systole why-not {0} {1}"),
        AUDIT("cibadmin --query | systole audit -"),
        BALANCE_PLAN("systole balance --plan"),
        CAPACITY_PLAN("systole declare-capacity --plan"),
        DRAIN_PLAN("systole drain {0} --plan"),
        SHUTDOWN_PLAN("systole shutdown --plan"),
        CANCEL_SHUTDOWN("systole shutdown --cancel"),
        FENCE_STATUS("systole fence status"),
        FENCE_TEST_PLAN("systole fence test {0} --plan"),
        FENCE_DEVICES("stonith_admin --list-registered"),
        MAINTENANCE_STATUS("systole maintenance status"),
        SCHEDULER_STATUS("systole scheduler status"),
        RESTART_SCHEDULER("ssh {0} systole scheduler restart"),
        PACEMAKER_VERSIONS("crm_mon --one-shot --show-detail"),
        DAEMON_STATUS("ssh {0} systemctl status systoled"),
        ENABLE_DAEMON("systemctl enable --now systoled"),
        USE_SYSTOLE("ssh {0} systole scheduler use systole"),
        SET_UP("systole setup"),
        FINISH_EXCHANGE("systole scheduler finish"),
        FINISH_EXCHANGE_ON("ssh {0} systole scheduler finish");

        private final String template;

        Known(String template) {
            this.template = template;
        }

        /// Returns the command with these names in place of `{0}` and `{1}`.
        public NextStep with(Object... names) {
            return line(
                    names.length == 0 ? template : Commands.of(template).with(names).pacemaker());
        }
    }

    /// The commands of a step, with the clauses for [#caution] and [#untried].
    private record Content(
            List<Commands> steps, Optional<String> caution, Optional<String> untried) {
        Content(List<Commands> steps) {
            this(steps, Optional.empty(), Optional.empty());
        }

        Content(Fix fix, Optional<String> caution) {
            this(fix.steps(), caution, fix.consequences().untried());
        }
    }

    /// Computes the content on first use, because checking a fix needs a simulation.
    private final Supplier<Content> source;

    private @Nullable Content content;

    private NextStep(Supplier<Content> source) {
        this.source = source;
    }

    private static NextStep line(String line) {
        return new NextStep(() -> new Content(List.of(Commands.of(line))));
    }

    /// Returns the step for a fix that is checked by a simulation. A rejected fix gives a step without a command.
    ///
    /// @param fix called on first use; gives empty if `RemedyFilter` has rejected the fix
    public static NextStep checked(Supplier<Optional<Fix>> fix) {
        return new NextStep(() ->
                fix.get()
                        .map(it -> new Content(it, it.consequences().sideEffects()))
                        .orElseGet(() ->
                                new Content(List.of(), Optional.of(REJECTED), Optional.empty())));
    }

    /// Returns the step without its caution, for a report that shows [Fix#text] itself.
    public static NextStep of(Optional<Fix> fix) {
        return fix.map(it -> new NextStep(() -> new Content(it, Optional.empty()))).orElse(NONE);
    }

    public static NextStep of(Autostart autostart) {
        return line(autostart.command());
    }

    public static NextStep of(LeftoverDomain leftover) {
        return line(leftover.command());
    }

    /// Returns the command that undrains the hosts, or only its `--plan` form if `RemedyFilter` rejects it.
    public static NextStep undrain(Advisor advisor, List<NodeName> hosts) {
        Optional<Fix> fix = advisor.confirm(it -> it.undrain(hosts));
        return fix.isPresent()
                ? checked(() -> fix)
                : line(
                        hosts.stream()
                                .map(NodeName::value)
                                .collect(joining(" ", "systole undrain ", " --plan")));
    }

    private synchronized Content content() {
        if (content == null) content = source.get();
        return content;
    }

    /// Returns the commands in the syntax of each tool.
    public List<Commands> steps() {
        return content().steps();
    }

    /// Returns one command line that works on every cluster.
    public Optional<String> command() {
        return Optional.of(Commands.portable(steps())).filter(it -> !it.isEmpty());
    }

    /// Returns a clause about what the command interrupts, or why no command is suggested.
    public Optional<String> caution() {
        return content().caution();
    }

    /// Returns a clause about what the simulation of the command has left out.
    public Optional<String> untried() {
        return content().untried();
    }

    /// Appends the command to a remedy: `Enable it. Next: pcs stonith enable fence-n1`.
    String following(String remedy) {
        return after(command().isPresent() ? remedy + ". Next" : remedy);
    }

    /// Appends the command and its caution: `After the work: systole undrain n1 (this interrupts web)`.
    public String after(String lead) {
        return lead
                + command().map(": "::concat).orElse("")
                + caution().map(" (%s)"::formatted).orElse("");
    }

    /// Returns the command line, which is also the value in JSON.
    @Override
    public String toString() {
        return command().orElse("");
    }
}
