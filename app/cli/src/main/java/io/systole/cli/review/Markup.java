package io.systole.cli.review;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.function.Function;

/// A fragment of HTML or SVG for the report of `systole review`. Inserted values are escaped unless they are `Markup` themselves.
record Markup(String source) {
    static final Markup NOTHING = new Markup("");

    /// @param template with `{}` for each value
    static Markup of(String template, Object... values) {
        String[] parts = template.split("\\{}", -1);
        if (parts.length != values.length + 1)
            throw new IllegalArgumentException(values.length + " values for " + template);
        var source = new StringBuilder(parts[0]);
        for (int at = 0; at < values.length; at++)
            source.append(
                            values[at] instanceof Markup markup
                                    ? markup.source
                                    : escaped(values[at].toString()))
                    .append(parts[at + 1]);
        return new Markup(source.toString());
    }

    static <T> Markup each(Collection<T> items, Function<T, Markup> form) {
        return new Markup(items.stream().map(form).map(Markup::source).collect(joining("\n")));
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}
