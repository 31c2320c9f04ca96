package io.systole.control.request.change;

import io.systole.cib.document.Element;
import io.systole.cib.secret.ConfiguredValues;
import io.systole.cib.secret.Secrets;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.EarlierConfiguration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The request of `systole config rollback`, which restores an earlier configuration.
///
/// @param number of that configuration, as `systole config history` reports it
/// @param earlier the CIB with that configuration
/// @param seen   the CIB on which the operator's preview was based. The request is refused if the configuration has changed since
public record RestoreConfiguration(String number, Element earlier, Element seen)
        implements Request {
    @Override
    public Element in(Element document, Instant now) {
        return EarlierConfiguration.restored(document, earlier);
    }

    @Override
    public Optional<String> objection(Element document) {
        return CibValues.hasSameConfiguration(
                        document, EarlierConfiguration.restored(document, earlier))
                ? Optional.of("The configuration is that of %s already.".formatted(number))
                : Optional.empty();
    }

    @Override
    public Optional<RequestRefusal> refusal(ChangePlan plan) {
        return CibValues.hasSameConfiguration(plan.before().document(), seen)
                ? Optional.empty()
                : RequestRefusal.of("The configuration has changed since this was shown.");
    }

    @Override
    public List<String> notes(ChangePlan plan) {
        Element now = plan.before().document();
        var notes = new ArrayList<String>();
        if (!accessRights(now).equals(accessRights(plan.changed())))
            notes.add(
                    "Warning: this also restores the access rights (ACLs) of %s. A right that was taken away since comes back."
                            .formatted(number));
        if (changesSecret(now, plan.changed()))
            notes.add(
                    "Warning: this also restores the passwords of %s, which may no longer be valid."
                            .formatted(number));
        return notes;
    }

    /// Whether the rollback gives another value to a present secret. A value is secret if masking would alter it.
    private boolean changesSecret(Element now, Element restored) {
        var secrets = Secrets.of(now, earlier);
        var former = ConfiguredValues.of(restored);
        return ConfiguredValues.of(now).entrySet().stream()
                .filter(it ->
                        !it.getValue().equals(former.getOrDefault(it.getKey(), it.getValue())))
                .anyMatch(it ->
                        !it.getValue().equals(secrets.masked(it.getKey().name(), it.getValue())));
    }

    private static List<String> accessRights(Element document) {
        return Stream.concat(
                        CibValues.option(document, "enable-acl").stream(),
                        CibValues.entries(document, "acls")
                                .flatMap(Element::selfAndDescendants)
                                .map(it -> it.name() + new TreeMap<>(it.attributes())))
                .toList();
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
