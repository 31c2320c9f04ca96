package io.systole.model;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/// Guesses what a misspelled name was meant to be.
///
/// A name is suggested if it differs by few enough letters, where one may be missing, added, wrong or swapped
/// with its neighbour: one letter in names of up to five letters, two in names of up to eight, three in longer
/// ones.
public final class SpellingSuggestion {
    /// Limits the time that a CIB with many unknown names takes.
    private static final int MAX_GUESSES = 200;

    private final Collection<String> known;
    private int guesses;

    public SpellingSuggestion(Collection<String> known) {
        this.known = known;
    }

    /// Returns advice such as `Maybe you mean 'db'.`, or an empty string.
    public String advice(String misspelled) {
        return nearest(misspelled).map("Maybe you mean '%s'."::formatted).orElse("");
    }

    /// Returns the known name that is most similar, if any is similar enough. Each call counts towards [#MAX_GUESSES];
    /// after that the result is always empty.
    public Optional<String> nearest(String misspelled) {
        if (guesses++ >= MAX_GUESSES) return Optional.empty();
        String nearest = null;
        int least = maxChanges(misspelled) + 1;
        for (String name : known) {
            if (name.equals(misspelled) || Math.abs(name.length() - misspelled.length()) >= least)
                continue;
            int changes =
                    editDistance(
                            misspelled.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
            if (changes < least) {
                least = changes;
                nearest = name;
            }
        }
        return Optional.ofNullable(nearest);
    }

    private static int maxChanges(String misspelled) {
        if (misspelled.length() <= 5) return 1;
        return misspelled.length() <= 8 ? 2 : 3;
    }

    /// Returns the edit distance: the number of letters that are added, missing, wrong or swapped with their neighbour.
    static int editDistance(String a, String b) {
        int[] twoAbove = new int[b.length() + 1];
        int[] above = new int[b.length() + 1];
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) row[j] = j;
        for (int i = 1; i <= a.length(); i++) {
            int[] oldest = twoAbove;
            twoAbove = above;
            above = row;
            row = oldest;
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int substitution = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                row[j] = Math.min(above[j - 1] + substitution, Math.min(above[j], row[j - 1]) + 1);
                boolean swapped =
                        i > 1
                                && j > 1
                                && a.charAt(i - 1) == b.charAt(j - 2)
                                && a.charAt(i - 2) == b.charAt(j - 1);
                if (swapped) row[j] = Math.min(row[j], twoAbove[j - 2] + 1);
            }
        }
        return row[b.length()];
    }
}
