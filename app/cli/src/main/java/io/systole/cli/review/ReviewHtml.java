package io.systole.cli.review;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.systole.control.past.review.InterruptionAssessment;
import io.systole.control.past.review.PastInterruption;
import io.systole.control.past.review.Review;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Renders the result of `systole review` as one HTML file in the style of the web UI. It has no scripts and loads nothing, so it
/// can be sent by mail.
record ReviewHtml(ReviewSentences words) {
    /// The most episodes that are drawn. An episode shows, host by host, one occasion on which healthy resources stopped.
    private static final int MOST_EPISODES = 30;

    String of(ReviewReport report) {
        Review review = report.review();
        return Markup.of(
                        """
                        <!doctype html>
                        <html lang="en"><head><meta charset="utf-8">
                        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; font-src data:">
                        <meta name="viewport" content="width=device-width, initial-scale=1">
                        <title>Systole: review of a cluster's past</title>
                        <style>{}</style></head>
                        <body><main class="review"><header><p class="dim">{}</p><h1>{}</h1>{}</header>
                        {}
                        {}
                        {}
                        <footer>{}{}<p>Made by <code>systole review</code> from the inputs that Pacemaker's scheduler has saved.</p></footer>
                        </main></body></html>
                        """,
                        new Markup(style()),
                        words.period(review),
                        ReviewSentences.headline(review),
                        paragraphs(ReviewSentences.outlook(review)),
                        overview(review),
                        Markup.each(
                                ReviewSentences.sections(review),
                                section -> table(review, section)),
                        episodes(review),
                        paragraphs(
                                report.comparison()
                                        .map(ReviewSentences::comparison)
                                        .orElse(List.of())),
                        paragraphs(ReviewSentences.remarks(report)))
                .source();
    }

    private static Markup paragraphs(List<String> lines) {
        return Markup.each(lines, line -> Markup.of("<p>{}</p>", line));
    }

    private Markup overview(Review review) {
        var kinds =
                Stream.of(InterruptionAssessment.Kind.values())
                        .filter(kind -> !review.happened(kind).isEmpty())
                        .toList();
        return Markup.of(
                "<section><p class='key'>Each line is a resource. A gap is an interruption: {}</p>{}</section>",
                Markup.each(
                        kinds,
                        kind ->
                                Markup.of(
                                        "<span class='{}'>{}</span>",
                                        Timeline.cssClass(kind),
                                        ReviewSentences.title(kind))),
                new Timeline(words, review).whole());
    }

    private Markup episodes(Review review) {
        var timeline = new Timeline(words, review);
        var all = timeline.episodes();
        if (all.isEmpty()) return Markup.NOTHING;
        return Markup.of(
                "<section><h2>When healthy resources stopped, host by host{}</h2>{}</section>",
                all.size() > MOST_EPISODES ? ": the latest " + MOST_EPISODES + " times" : "",
                Markup.each(
                        all.subList(Math.max(0, all.size() - MOST_EPISODES), all.size()),
                        timeline::episode));
    }

    private Markup table(Review review, ReviewSentences.Section section) {
        return Markup.of(
                """
                <section><h2>{}: {}</h2><div class="scroll" tabindex="0"><table><thead><tr><th>N</th><th>When</th><th>Resource</th>
                <th class="number">Down for</th><th>What happened</th><th>Under continuity, simulated</th></tr></thead>
                <tbody>{}</tbody></table></div></section>
                """,
                section.title(),
                section.numbers().size(),
                Markup.each(
                        section.numbers(),
                        number -> row(number, review.interruptions().get(number - 1))));
    }

    private Markup row(int number, PastInterruption it) {
        return Markup.of(
                "<tr id='n{}'><td>{}</td><td>{}</td><th scope='row'>{}</th><td class='number'>{}</td><td>{}</td><td class='{}'>{}</td></tr>",
                number,
                number,
                words.time(it.began()),
                it.resource(),
                ReviewSentences.length(it),
                whatHappened(it),
                it.diagnosis().continuity().spares() ? "spared" : "dim",
                ReviewSentences.alternative(it));
    }

    private static Markup whatHappened(PastInterruption it) {
        InterruptionAssessment assessment = it.diagnosis();
        if (assessment.input().isEmpty()) return Markup.of("{}", ReviewSentences.what(it));
        return Markup.of(
                "<details><summary>{}</summary>{}<p>{}</p></details>",
                ReviewSentences.what(it),
                Markup.each(
                        assessment.because(),
                        line ->
                                Markup.of(
                                        "<p style='margin-left: {}em'>because {}</p>",
                                        line.depth(),
                                        line.sentence())),
                assessment.input());
    }

    /// Returns the style sheets, with their fonts embedded as data URLs.
    private static String style() {
        String sheets =
                Stream.of("/web/style/base.css", "/web/style/views.css", "review.css")
                        .map(name -> new String(readResource(name), UTF_8))
                        .collect(joining("\n"));
        return Pattern.compile("url\\(\\.\\./(fonts/[^)]+)\\)")
                .matcher(sheets)
                .replaceAll(font -> embeddedFont(readResource("/web/" + font.group(1))));
    }

    private static String embeddedFont(byte[] font) {
        return "url(data:font/woff2;base64," + Base64.getEncoder().encodeToString(font) + ")";
    }

    private static byte[] readResource(String name) {
        try (InputStream in = ReviewHtml.class.getResourceAsStream(name)) {
            if (in == null)
                throw new IllegalStateException(name + " was not packed with the program");
            return in.readAllBytes();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
