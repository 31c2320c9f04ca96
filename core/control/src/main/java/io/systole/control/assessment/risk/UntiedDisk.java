package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.guest.facts.StorageNotes;
import io.systole.model.NameList;
import io.systole.model.Policy;
import io.systole.scheduler.facts.storage.StorageUse;
import io.systole.scheduler.facts.storage.StorageUse.Lack;
import io.systole.simulator.remedy.Remedy;
import io.systole.simulator.remedy.RemedyFactory;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resources whose constraints don't keep them with their storage. It takes two: an ordering and a colocation.
///
/// @param uses all have the same lacks
record UntiedDisk(List<StorageUse> uses) implements Risk {
    private static final int MAX_EXAMPLES = 4;

    static Stream<Risk> find(AssessedCluster cluster) {
        return Risk.alike(
                        uses(cluster).stream().filter(it -> !it.lacks().isEmpty()),
                        it ->
                                List.of(
                                        it.lacks(),
                                        it.isPromoted() && it.lacks().size() == 1,
                                        it.isContradicted()))
                .map(UntiedDisk::new);
    }

    /// Includes what the hosts have found in the definitions, but have not noted, as under the policy `pacemaker`.
    static List<StorageUse> uses(AssessedCluster cluster) {
        Element noted =
                StorageNotes.withFindings(
                        cluster.document(), cluster.snapshot().reports().prechecks().findings());
        return (noted == cluster.document()
                        ? cluster.observed()
                        : cluster.snapshot().with(noted).observe())
                .storageUses();
    }

    /// Whether this rule judges the host's finding.
    static boolean covers(VmFinding finding, AssessedCluster cluster) {
        return finding.kind() == VmFinding.Kind.STORAGE_NOT_ORDERED
                && cluster.snapshot().cib().resources().find(finding.subject()).isPresent();
    }

    @Override
    public List<String> subjects() {
        return uses.stream().map(StorageUse::user).distinct().toList();
    }

    @Override
    public Description describe(AssessedCluster cluster) {
        StorageUse first = uses.getFirst();
        String evidence =
                "Here "
                        + uses.stream()
                                .limit(MAX_EXAMPLES)
                                .map(StorageUse::describe)
                                .collect(Collectors.joining("; "))
                        + ". ";
        String end =
                (uses.stream().anyMatch(StorageUse::isPresumed)
                        ? " If that storage is not used, list all that is in the meta-attribute %s, or set it to %s."
                                .formatted(StorageUse.SETTING, StorageUse.NONE)
                        : "");
        if (first.isContradicted())
            return new Description(
                    what(),
                    evidence
                            + "A constraint or group starts the storage later, or keeps it elsewhere. Correct that."
                            + end);
        return new Description(
                what(),
                evidence
                        + harm()
                        + (cluster.snapshot().policy() == Policy.CONTINUITY
                                ? " The policy continuity makes up for that where it can, but Pacemaker's own scheduler does not."
                                : "")
                        + end,
                cluster.checked(
                        all -> uses.stream().flatMap(it -> fix(it, all, cluster.document()))));
    }

    private String what() {
        StorageUse first = uses.getFirst();
        boolean isMixed =
                !Collections.disjoint(
                        subjects(), uses.stream().map(StorageUse::storage).distinct().toList());
        if (isMixed)
            return new UntiedDisk(
                                    uses.stream()
                                            .filter(it -> it.storage().equals(first.storage()))
                                            .toList())
                            .what()
                    + "; likewise "
                    + NameList.and(
                            uses.stream()
                                    .filter(it -> !it.storage().equals(first.storage()))
                                    .map(it -> it.user() + " with " + it.storage())
                                    .toList(),
                            MAX_EXAMPLES);
        List<String> storage = uses.stream().map(StorageUse::storage).distinct().toList();
        String template =
                first.lacks().size() > 1
                        ? "nothing ties %1$s to the storage %2$s"
                        : switch (first.lacks().iterator().next()) {
                            case PROMOTION -> "%1$s may start before the promotion of %2$s";
                            case ORDERING ->
                                    first.isPromoted()
                                            ? "nothing orders %1$s after the promotion of %2$s"
                                            : "no mandatory ordering stops %1$s before %2$s";
                            case COLOCATION ->
                                    "nothing keeps %1$s on the host where %3$s "
                                            + (first.isPromoted() ? "promoted" : "active");
                        };
        return template.formatted(
                NameList.and(subjects()),
                NameList.and(storage),
                Description.subject(storage, "is", "are"));
    }

    private String harm() {
        Set<Lack> lacks = uses.getFirst().lacks();
        return lacks.size() > 1
                ? "Without an ordering and a colocation, the storage may be stopped while it is in use, or be missing at a start."
                : switch (lacks.iterator().next()) {
                    case PROMOTION ->
                            "The ordering waits only for the start of the disk, and needs first-action=promote.";
                    case ORDERING ->
                            "A colocation alone lets the disk be used too early, and be taken away while it is in use.";
                    case COLOCATION ->
                            "An ordering alone allows a start on a host that can't write to the disk. It takes a colocation, too.";
                };
    }

    private Stream<Remedy> fix(StorageUse use, RemedyFactory remedies, Element document) {
        if (use.lacks().equals(Set.of(Lack.PROMOTION))
                && uses.stream().allMatch(it -> plainOrdering(it, document).isPresent()))
            return remedies.afterPromotion(plainOrdering(use, document).orElseThrow());
        return use.lacks().stream()
                .flatMap(it ->
                        it == Lack.COLOCATION
                                ? remedies.colocate(use)
                                : order(use, remedies, document));
    }

    /// Changes a weak ordering of the same actions, because Pacemaker would ignore a second one.
    private static Stream<Remedy> order(StorageUse use, RemedyFactory remedies, Element document) {
        String action = use.isPromoted() ? "promote" : "start";
        return CibValues.entries(document, "constraints")
                .filter(it ->
                        it.attribute("first", "").equals(use.storage())
                                && it.attribute("then", "").equals(use.user())
                                && it.attribute("first-action", "start").equals(action)
                                && it.attribute("then-action", action).equals("start")
                                && !it.attribute("kind", "").equals("Serialize"))
                .findFirst()
                .map(remedies::makeMandatory)
                .orElseGet(() -> remedies.order(use));
    }

    /// Returns the id of an ordering that names the two resources, or the user's group, directly.
    private static Optional<String> plainOrdering(StorageUse use, Element document) {
        return CibValues.entries(document, "constraints")
                .filter(it ->
                        it.attribute("first", "").equals(use.storage())
                                && ResourceSettings.primitives(document, it.attribute("then", ""))
                                        .containsAll(
                                                ResourceSettings.primitives(document, use.user())))
                .map(Element::id)
                .findFirst();
    }
}
