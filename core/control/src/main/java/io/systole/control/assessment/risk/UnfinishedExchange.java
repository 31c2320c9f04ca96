package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import java.util.Optional;
import java.util.stream.Stream;

/// An exchange of the DC's scheduler that is under way or was killed. `switch-scheduler` records it in a cluster option.
public record UnfinishedExchange(NodeName host) implements Risk {
    public static final String OPTION = "systole-exchange";

    /// @param note the option's value: the host, then what `maintenance-mode` was before
    public static Optional<UnfinishedExchange> of(String note) {
        return note.isBlank()
                ? Optional.empty()
                : Optional.of(new UnfinishedExchange(new NodeName(note.strip().split(" ", 2)[0])));
    }

    static Stream<Risk> find(AssessedCluster cluster) {
        return CibValues.option(cluster.document(), OPTION).stream().flatMap(it -> of(it).stream());
    }

    public String sentence() {
        return "The exchange of the scheduler on %s is not finished.".formatted(host);
    }

    /// Returns the command that finishes the exchange. It must run on the host concerned, because only that host knows which node
    /// attributes to restore. An offline host needs no attributes, so then the command can run anywhere.
    public NextStep command(boolean isOnline) {
        return isOnline
                ? NextStep.Known.FINISH_EXCHANGE_ON.with(host)
                : NextStep.Known.FINISH_EXCHANGE.with();
    }

    @Override
    public Description summarize(AssessedCluster cluster) {
        return new ClusterRisk.MaintenanceMode().summarize(cluster);
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        return new Description(
                sentence(),
                "It keeps the cluster in maintenance mode, where nothing that fails is started again. Don't end the mode by hand: while the host's attributes are missing, resources would move.",
                command(CibValues.isOnline(cluster.document(), host)));
    }
}
