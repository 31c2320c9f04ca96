package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.ForeignText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The risks that an administrator has accepted. Each is a cluster option whose value is the reason:
/// `accepted-risk-KIND`, or `accepted-risk-KIND.NAME` for one resource or host.
///
/// @param reasons by key, which is the option's name without its prefix
public record AcceptedRisks(Map<String, String> reasons) {
    private static final String PREFIX = "accepted-risk-";

    public static AcceptedRisks in(Element document) {
        var reasons = new TreeMap<String, String>();
        for (Element pair :
                CibValues.entries(document, "crm_config")
                        .flatMap(it -> it.children("nvpair"))
                        .toList()) {
            String name = pair.attribute("name", "");
            String reason = ForeignText.plain(pair.attribute("value", ""));
            if (name.startsWith(PREFIX) && !reason.isBlank())
                reasons.put(name.substring(PREFIX.length()), reason);
        }
        return new AcceptedRisks(reasons);
    }

    /// Accepts these risks for a reason, or without one lets them count again.
    public static Element with(Element document, List<String> keys, Optional<String> reason) {
        Element changed = document;
        for (String key : keys) {
            changed = CibValues.withoutOption(changed, PREFIX + key);
            if (reason.isPresent())
                changed = CibValues.withOption(changed, PREFIX + key, reason.get());
        }
        return changed;
    }

    public List<String> keys(RiskKind kind) {
        return reasons.keySet().stream()
                .filter(it -> (it + ".").startsWith(kind.id() + "."))
                .toList();
    }

    public static List<String> keys(RiskKind kind, List<?> subjects) {
        return subjects.isEmpty()
                ? List.of(kind.id())
                : subjects.stream().map(it -> kind.id() + "." + it).distinct().toList();
    }

    /// Returns the reasons if the risk is accepted for all of its subjects.
    Optional<String> reason(RiskKind kind, List<?> subjects) {
        List<String> keys = keys(kind, subjects);
        return kind.isAcceptable() && reasons.keySet().containsAll(keys)
                ? Optional.of(
                        keys.stream()
                                .map(reasons::get)
                                .distinct()
                                .collect(Collectors.joining("; ")))
                : Optional.empty();
    }
}
