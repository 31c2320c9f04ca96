package io.systole.random.mixture;

import io.systole.cib.document.Element;
import io.systole.cli.conformance.OutputKind;
import java.util.Map;
import java.util.Set;

/// Known differences between the installed `crm_simulate` (2.1.5) and the newest Pacemaker, whose recorded answers are our
/// reference. Each was found by running the recorded cases with the installed version.
///
/// Differences in wording only are in {@link Wording}; {@link MixedResources} names the features that are left out because of them.
enum VersionDifference {
    /// Colocations with clones and bundles, and clone instances that stay where they are, have other scores.
    PLACEMENT("scores other placements") {
        @Override
        boolean explains(
                Element document, Map<OutputKind, String> ours, Set<OutputKind> differing) {
            return differing.contains(OutputKind.SCORES);
        }
    },
    CANCELLED_MONITOR("takes a cancelled monitor for one that found the resource running") {
        @Override
        boolean explains(
                Element document, Map<OutputKind, String> ours, Set<OutputKind> differing) {
            return isOnlySummary(differing) && summary(ours).contains(" cancel=");
        }
    },
    HIDDEN_MEMBERS("does not list unmanaged members of a collective on a lost node") {
        @Override
        boolean explains(
                Element document, Map<OutputKind, String> ours, Set<OutputKind> differing) {
            return isOnlySummary(differing)
                    && summary(ours)
                            .lines()
                            .anyMatch(it -> it.matches(".*\\(UNCLEAN,.*unmanaged\\)"));
        }
    },
    REMOTE_FENCING("fences remote nodes without quorum") {
        @Override
        boolean explains(
                Element document, Map<OutputKind, String> ours, Set<OutputKind> differing) {
            return document.attribute("have-quorum", "1").equals("0")
                    && document.selfAndDescendants()
                            .anyMatch(it -> it.attribute("type", "").equals("remote"));
        }
    },
    MAINTENANCE(
            "runs monitors for stopped resources while the resource runs on a node in maintenance") {
        @Override
        boolean explains(
                Element document, Map<OutputKind, String> ours, Set<OutputKind> differing) {
            return document.selfAndDescendants()
                            .anyMatch(it -> it.attribute("name", "").equals("maintenance"))
                    && document.selfAndDescendants()
                            .anyMatch(it ->
                                    it.is("op") && it.attribute("role", "").equals("Stopped"));
        }
    },
    MEMBER_ORDER("starts a member of a group before a later one has stopped") {
        @Override
        boolean explains(
                Element document, Map<OutputKind, String> ours, Set<OutputKind> differing) {
            return !differing.contains(OutputKind.SUMMARY)
                    && ours.getOrDefault(OutputKind.DOT, "")
                            .lines()
                            .anyMatch(it ->
                                    it.matches(
                                            "\"(\\w+)[b-z](:\\d+)?_stop_0 .* -> \"\\1a.*_start_0 .*"));
        }
    };

    private final String sentence;

    VersionDifference(String sentence) {
        this.sentence = sentence;
    }

    /// Whether the answers may differ for this reason.
    ///
    /// @param ours      our texts after {@link Wording#common}
    /// @param differing the texts that differ
    abstract boolean explains(
            Element document, Map<OutputKind, String> ours, Set<OutputKind> differing);

    private static boolean isOnlySummary(Set<OutputKind> differing) {
        return differing.equals(Set.of(OutputKind.SUMMARY));
    }

    private static String summary(Map<OutputKind, String> texts) {
        return texts.getOrDefault(OutputKind.SUMMARY, "");
    }

    @Override
    public String toString() {
        return "the installed version " + sentence;
    }
}
