package io.systole.model;

import java.util.Collection;
import java.util.List;

/// Joins names for use in a sentence: `web, shop and db`, or for a long list `web, shop, db and 4 more`.
public final class NameList {
    private static final int MOST = 4;

    private NameList() {}

    public static String and(Collection<?> things) {
        return and(things, MOST);
    }

    /// Joins the names, and abbreviates the list only if it has more than `most`.
    public static String and(Collection<?> things, int most) {
        return join(things, "and", most);
    }

    public static String or(Collection<?> things) {
        return join(things, "or", MOST);
    }

    private static String join(Collection<?> things, String conjunction, int most) {
        List<String> names = things.stream().map(Object::toString).toList();
        if (names.size() < 2) return String.join("", names);
        int listed = Math.min(names.size(), most) - 1;
        String last = names.size() > most ? (names.size() - listed) + " more" : names.getLast();
        return String.join(", ", names.subList(0, listed)) + " " + conjunction + " " + last;
    }
}
