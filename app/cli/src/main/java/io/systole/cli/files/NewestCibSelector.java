package io.systole.cli.files;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.model.Limits;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Chooses one of the CIBs that a [CibFileSearch] finds. A CIB with a status section is best, then a saved scheduler input, then
/// a CIB without a status. Within each kind the newest wins. Only the best CIB so far is kept in memory.
public final class NewestCibSelector {
    /// The kinds of CIB, from worst to best.
    private enum Kind {
        WITHOUT_STATUS,
        SAVED_INPUT,
        /// A CIB with a status that is not a saved input, such as the output of `cibadmin --query`.
        WHOLE
    }

    private record Rank(Kind kind, CibVersion version) {}

    private static final Comparator<Rank> ORDER =
            Comparator.comparing(Rank::kind).thenComparing(Rank::version);
    private static final int MOST_UNREADABLE = 10;

    private final List<SearchResult.Unreadable> unreadable = new ArrayList<>();
    private Optional<SearchResult.Text> best = Optional.empty();
    private @Nullable Rank bestRank;

    /// Returns a search that passes each file it finds to this selector.
    public CibFileSearch within(Limits limits) {
        return new CibFileSearch(limits, this::mayWin, this::offer);
    }

    public Optional<SearchResult.Text> text() {
        return best;
    }

    /// Returns the first few unreadable files.
    public List<SearchResult.Unreadable> unreadable() {
        return List.copyOf(unreadable);
    }

    /// Returns whether the file is worth opening. A saved input can't beat a `WHOLE` CIB, and a report may have thousands.
    private boolean mayWin(String name) {
        return best.isEmpty()
                || !CibFileSearch.isSavedInput(name)
                || bestRank().kind() != Kind.WHOLE;
    }

    private void offer(SearchResult found) {
        switch (found) {
            case SearchResult.Unreadable it -> {
                if (unreadable.size() < MOST_UNREADABLE) unreadable.add(it);
            }
            case SearchResult.Text it -> {
                if (best.isPresent() && ORDER.compare(rank(it), bestRank()) <= 0) return;
                best = Optional.of(it);
                bestRank = null;
            }
        }
    }

    /// Computes the rank lazily, because a single file needs none.
    private Rank bestRank() {
        if (bestRank == null) bestRank = rank(best.orElseThrow());
        return bestRank;
    }

    private static Rank rank(SearchResult.Text file) {
        // This charset has a character for each byte, so an index in the text is a byte offset.
        String text = new String(file.bytes(), StandardCharsets.ISO_8859_1);
        int start = Math.max(0, text.indexOf("<cib"));
        var version =
                CibVersion.of(
                        XmlTreeReader.head(
                                        new ByteArrayInputStream(
                                                file.bytes(), start, text.length() - start))
                                .orElse(Element.of("cib")));
        // A truncated file ranks as low as one without a status.
        if (!text.contains("<node_state") || !text.contains("</cib>"))
            return new Rank(Kind.WITHOUT_STATUS, version);
        return new Rank(
                CibFileSearch.isSavedInput(file.name()) ? Kind.SAVED_INPUT : Kind.WHOLE, version);
    }
}
