package io.systole.cib.config;

import io.systole.cib.rule.RuleContext;
import io.systole.cib.rule.RuleEvaluator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// Merges name/value blocks into a table. The block with the highest score takes precedence; of equal scores, the one *later*
/// in the CIB. Within a block, the first pair with a name counts.
///
/// Entries that are already in the table are kept. So fill the table from the source of highest precedence (such as the
/// resource) to the lowest (such as the defaults). The value `#default` removes a name again, even if a source of higher
/// precedence has set it. All these rules are Pacemaker's.
public final class NameValueTable {
    private static final Comparator<NameValueBlock> BY_SCORE =
            Comparator.comparing(NameValueBlock::score).reversed();
    private static final String FIRST_OF_PROPERTIES = "cib-bootstrap-options";

    private NameValueTable() {}

    public static void fill(
            Map<String, String> table, List<NameValueBlock> blocks, RuleContext context) {
        // This is the usual case, which needs no sorted copy.
        if (haveEqualScores(blocks)) {
            for (int i = blocks.size() - 1; i >= 0; i--) add(table, blocks.get(i), context);
        } else {
            var ordered = new ArrayList<>(blocks.reversed());
            ordered.sort(BY_SCORE);
            for (NameValueBlock block : ordered) add(table, block, context);
        }
    }

    /// Like {@link #fill}, but `cib-bootstrap-options` comes first whatever its score.
    public static void fillProperties(
            Map<String, String> table, List<NameValueBlock> blocks, RuleContext context) {
        var others = new ArrayList<NameValueBlock>();
        for (NameValueBlock block : blocks) {
            if (block.id().equals(FIRST_OF_PROPERTIES)) add(table, block, context);
            else others.add(block);
        }
        fill(table, others, context);
    }

    private static boolean haveEqualScores(List<NameValueBlock> blocks) {
        for (int i = 1; i < blocks.size(); i++) {
            if (!blocks.get(i).score().equals(blocks.getFirst().score())) return false;
        }
        return true;
    }

    private static void add(Map<String, String> table, NameValueBlock block, RuleContext context) {
        if (block.rule().isPresent() && !RuleEvaluator.passes(block.rule().get(), context)) return;
        for (NameValue pair : block.pairs()) {
            if (pair.value().equalsIgnoreCase("#default")) table.remove(pair.name());
            else table.putIfAbsent(pair.name(), pair.value());
        }
    }
}
