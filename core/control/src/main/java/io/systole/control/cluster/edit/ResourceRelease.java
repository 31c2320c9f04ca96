package io.systole.control.cluster.edit;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.NodeName;
import io.systole.model.PacemakerVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Removes a resource without stopping it.
///
/// Neither simple order works. If the resource is removed first, Pacemaker's scheduler and Systole's stop it while a host has its
/// history, even if it was unmanaged. If its history is erased first, they probe the resource again. So the change that removes
/// the resource also switches `stop-orphan-resources` off. The option is restored when the histories are erased. Each state in
/// between is safe for any length of time.
public final class ResourceRelease {
    /// The cluster option that lists the resources that are being removed.
    private static final String NOTE = "systole-removing";

    /// The cluster option that saves the administrator's value of `stop-orphan-resources`, if there was one.
    private static final String FORMER = "systole-removing-restore";

    private ResourceRelease() {}

    /// Removes the resource from the configuration, and switches `stop-orphan-resources` off.
    public static Element begin(Element document, String resource) {
        String option = option(document);
        Element changed = ReferenceRemover.removed(document, resource);
        var former = CibValues.option(document, option);
        // During another removal the option has Systole's value, which must not be saved.
        if (resources(document).isEmpty() && former.isPresent())
            changed = CibValues.withOption(changed, FORMER, former.get());
        var all =
                Stream.concat(resources(document).stream(), Stream.of(resource))
                        .distinct()
                        .toList();
        return withOption(
                CibValues.withOption(changed, NOTE, String.join(" ", all)), option, "false");
    }

    /// Returns the resources whose removal is not complete.
    public static List<String> resources(Element document) {
        return CibValues.option(document, NOTE).stream()
                .flatMap(it -> Stream.of(it.split(" ")))
                .toList();
    }

    /// Returns the reminder that `status` shows for an incomplete removal.
    public static Optional<String> reminder(Element document) {
        return resources(document).stream()
                // A resource that is in the configuration again needs no reminder.
                .filter(it -> ResourceSettings.find(document, it).isEmpty())
                .findFirst()
                .map(it ->
                        "The removal of %1$s is not complete. To complete it: systole remove %1$s"
                                .formatted(it));
    }

    /// Returns the online hosts that still have a history of a resource that is not configured.
    public static List<NodeName> hostsWithHistory(Element document, String resource) {
        if (ResourceSettings.find(document, resource).isPresent()) return List.of();
        return CibValues.hosts(document).keySet().stream()
                .filter(host -> CibValues.isOnline(document, host))
                .filter(host ->
                        CibValues.nodeState(document, host).stream()
                                .flatMap(it -> it.children("lrm"))
                                .flatMap(it -> it.children("lrm_resources"))
                                .flatMap(it -> it.children("lrm_resource"))
                                .anyMatch(it -> it.id().equals(resource)))
                .toList();
    }

    /// Restores `stop-orphan-resources`. Call this only when no host has a history of any of the removed [#resources].
    public static Element end(Element document) {
        String option = option(document);
        Element restored =
                CibValues.option(document, FORMER)
                        .map(it -> withOption(document, option, it))
                        .orElseGet(() -> CibValues.withoutOption(document, option));
        return CibValues.withoutOption(CibValues.withoutOption(restored, NOTE), FORMER);
    }

    /// Returns the name under which to set the option: `stop-orphan-resources`, or the newer `stop-removed-resources`. From
    /// Pacemaker 3.0.2 on the older name is deprecated, and the newer takes precedence. If the CIB sets only the older
    /// name, that name stays in use. Otherwise the release of the DC decides, if it is known.
    public static String option(Element document) {
        String newer = "stop-removed-resources";
        String older = "stop-orphan-resources";
        boolean hasNewer = CibValues.option(document, newer).isPresent();
        boolean hasOlder = CibValues.option(document, older).isPresent();
        if (hasOlder && !hasNewer) return older;
        return CibValues.option(document, "dc-version")
                .flatMap(PacemakerVersion::parse)
                .map(it -> it.nameInsteadOf(newer).orElse(newer))
                .orElse(hasNewer ? newer : older);
    }

    /// Changes an option in the first property set that has it, or else adds the option. `CibValues.withOption` alone would
    /// always write to the first set, and leave the administrator's value in another one.
    private static Element withOption(Element document, String name, String value) {
        return CibValues.option(document, name).isEmpty()
                ? CibValues.withOption(document, name, value)
                : CibValues.changingSection(
                        document,
                        "crm_config",
                        sets ->
                                TreeEdit.existingChild(
                                        sets,
                                        set -> hasOption(set, name),
                                        set ->
                                                TreeEdit.existingChild(
                                                        set,
                                                        it -> it.attribute("name", "").equals(name),
                                                        it -> it.with("value", value))));
    }

    private static boolean hasOption(Element set, String name) {
        // `withoutPair` returns the same object if there is nothing to remove.
        return TreeEdit.withoutPair(set, name) != set;
    }
}
