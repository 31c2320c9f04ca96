package io.systole.control.request;

import io.systole.cib.document.Element;
import io.systole.control.edit.CibValues;
import io.systole.control.view.ClusterView;
import io.systole.control.workflow.EarlierConfiguration;
import java.time.Instant;
import java.util.Optional;

/// The request of `systole config rollback`, which restores an earlier configuration.
///
/// @param number of that configuration, as `systole config history` reports it
/// @param seen   the CIB on which the operator's preview was based. The request is refused if the configuration has changed since
public record RestoreConfiguration(String number, Element earlier, Element seen)
        implements Request {
    @Override
    public Element in(Element document, Instant now) {
        return EarlierConfiguration.restored(document, earlier);
    }

    @Override
    public Element withReason(Element document, String reason) {
        return CibValues.withOption(document, CibValues.REASON, reason);
    }

    @Override
    public Optional<String> objection(Element document) {
        return CibValues.hasSameConfiguration(
                        document, EarlierConfiguration.restored(document, earlier))
                ? Optional.of("The configuration is that of %s already.".formatted(number))
                : Optional.empty();
    }

    @Override
    public Optional<String> refusal(ChangePlan plan) {
        return CibValues.hasSameConfiguration(plan.before().document(), seen)
                ? Optional.empty()
                : Optional.of("The configuration has changed since this was shown.");
    }

    @Override
    public Progress progress(ClusterView view) {
        return view.isSettled()
                ? new Progress.Done("The configuration is that of %s.".formatted(number))
                : new Progress.UnderWay("");
    }

    @Override
    public String command() {
        return "systole config rollback " + number;
    }

    @Override
    public String continuationMessage() {
        return "The configuration has been changed. `systole status` shows what follows from it.";
    }
}
