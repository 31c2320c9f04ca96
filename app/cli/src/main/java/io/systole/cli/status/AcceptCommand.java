package io.systole.cli.status;

import io.systole.cib.document.Element;
import io.systole.cli.access.ClusterAccess;
import io.systole.cli.access.ClusterCommand;
import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.control.assessment.risk.AcceptedRisks;
import io.systole.control.assessment.risk.RiskKind;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.ForeignText;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;

/// `systole accept`: marks a risk of the configuration as a deliberate choice, takes that back, or lists these choices.
public final class AcceptCommand extends ClusterCommand {
    private final Values<String> words =
            options.positionalList(
                    "0..*",
                    "RISK [NAME]",
                    "The risk as `doctor --verbose` names it, then the VMs (default: all that have it now).");
    private final Value<String> reason =
            options.named("--reason").text("TEXT", "Why it is intended. `doctor` shows this.");
    private final Flag remove = options.named("--remove").flag("Let the risk count again.");
    private final Flag plan =
            options.named("--plan").flag("Show what would happen, and change nothing.");

    public AcceptCommand(ClusterAccess access) {
        super(access);
        describe(
                "accept",
                "Accept a risk that is a deliberate choice.",
                ExitCodes.with(
                        " 1:refused by the cluster",
                        "10:with --plan: it would be done",
                        "12:the cluster does not have this risk; with --remove: it is not accepted",
                        "64:invalid usage, or this risk can't be accepted"),
                "  systole accept stays-down render --reason 'only kvm1 has the GPU'",
                "  systole accept stays-down render --remove",
                "  systole accept     lists what is accepted");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (words.given().isEmpty() && (remove.isGiven() || reason.given().isPresent()))
            throw new Failure(Failure.USAGE, "Name the risk, as `systole doctor --verbose` does.");
        var cluster = connect();
        if (!words.given().isEmpty()) {
            UnaryOperator<Element> change = change(cluster, kind(words.given().getFirst()));
            if (plan.isGiven()) {
                list(
                        change.apply(cluster.document()),
                        "Would be accepted",
                        "No risk would be accepted.");
                return ExitCodes.LIVE;
            }
            Optional<String> refusal = cluster.change(change).refusal();
            if (refusal.isPresent())
                throw new Failure(ExitCodes.FAILED, "Nothing has been changed: " + refusal.get());
        }
        list(cluster.document(), "Accepted", "No risk is accepted.");
        return CommandLine.ExitCode.OK;
    }

    private void list(Element document, String label, String ifNone) {
        var accepted = AcceptedRisks.in(document).reasons();
        if (accepted.isEmpty()) print(ifNone + "\n");
        accepted.forEach((key, why) ->
                print("%s: %s (%s)\n".formatted(label, key.replaceFirst("\\.", " "), why)));
    }

    private static RiskKind kind(String id) {
        for (RiskKind it : RiskKind.values())
            if (it.id().equals(id)) {
                if (it.isAcceptable()) return it;
                throw new Failure(
                        Failure.USAGE,
                        id + " is no choice in the configuration, so it can't be accepted.");
            }
        var known = Stream.of(RiskKind.values()).filter(RiskKind::isAcceptable).map(RiskKind::id);
        throw new Failure(Failure.USAGE, NameLookup.unknown("risk", id, known.toList()));
    }

    private UnaryOperator<Element> change(OperatedCluster cluster, RiskKind kind)
            throws InterruptedException {
        Optional<String> why = reason.given().map(ForeignText::plain).filter(it -> !it.isBlank());
        if (why.isPresent() == remove.isGiven())
            throw new Failure(Failure.USAGE, "Give either a --reason, or --remove.");
        List<String> known =
                remove.isGiven()
                        ? AcceptedRisks.in(cluster.document()).keys(kind)
                        : DoctorCommand.assess(cluster, access()).keys(kind);
        List<String> names = words.given().subList(1, words.given().size());
        List<String> keys = names.isEmpty() ? known : AcceptedRisks.keys(kind, names);
        if (keys.isEmpty() || !known.containsAll(keys))
            throw new Failure(
                    ExitCodes.BLOCKED,
                    (remove.isGiven()
                                    ? "That is not accepted: see `systole accept`."
                                    : "The cluster does not have that risk now: see `systole doctor --verbose`. What the loss of a host would do can be accepted only while all hosts are in service.")
                            + " Nothing has been changed.");
        return it -> AcceptedRisks.with(it, keys, why);
    }
}
