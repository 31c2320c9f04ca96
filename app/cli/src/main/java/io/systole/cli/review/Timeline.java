package io.systole.cli.review;

import io.systole.control.past.review.InterruptionAssessment;
import io.systole.control.past.review.InterruptionOrigin;
import io.systole.control.past.review.PastInterruption;
import io.systole.control.past.review.Review;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Draws the SVG timelines of `systole review --html`. Each resource is a line with a gap for each interruption. One diagram
/// covers the whole period; each further diagram shows one *episode*, a group of related interruptions, with a band for each host
/// as in the web UI.
///
/// Lengths are in SVG units. An interruption is identified by its number in the report, counted from 1.
record Timeline(ReviewSentences words, Review review) {
    private static final int WIDTH = 1200;
    private static final int LABEL_WIDTH = 200;
    private static final int TOP = 24;
    private static final int ROW_HEIGHT = 20;
    private static final int BAND_SPACING = 10;
    private static final int TICKS = 4;
    private static final int LONGEST_LABEL = 30;

    /// The minimum width of a gap. Otherwise seconds would be invisible on a scale of months.
    private static final int NARROWEST_GAP = 8;

    /// With more resources than this, only the interrupted ones are drawn.
    private static final int MOST_RESOURCES = 60;

    /// Interruptions with the same origin that begin within this time are drawn together.
    private static final Duration EPISODE = Duration.ofMinutes(10);

    private record Scale(Instant from, Instant until) {
        int x(Instant at) {
            long whole = Math.max(1, Duration.between(from, until).toMillis());
            return Math.clamp(
                    LABEL_WIDTH
                            + (WIDTH - LABEL_WIDTH) * Duration.between(from, at).toMillis() / whole,
                    LABEL_WIDTH,
                    WIDTH);
        }

        /// Returns the x coordinate at which the gap ends; the right edge if the interruption has not ended.
        int end(PastInterruption it) {
            return it.end()
                    .map(end ->
                            Math.min(WIDTH, Math.max(x(end.at()), x(it.began()) + NARROWEST_GAP)))
                    .orElse(WIDTH);
        }
    }

    static String cssClass(InterruptionAssessment.Kind kind) {
        return "kind-" + kind.name().toLowerCase(Locale.ROOT);
    }

    Markup whole() {
        var scale = new Scale(review.from(), review.until());
        var numbers =
                happened().stream()
                        .collect(Collectors.groupingBy(number -> interruption(number).resource()));
        var lines = new ArrayList<Markup>();
        for (String resource : review.resources())
            if (review.resources().size() <= MOST_RESOURCES || numbers.containsKey(resource))
                lines.add(
                        line(
                                resource,
                                numbers.getOrDefault(resource, List.of()),
                                scale,
                                TOP + ROW_HEIGHT * (lines.size() + 1)));
        int height = ROW_HEIGHT * (lines.size() + 1);
        lines.addFirst(band("", TOP, height));
        return diagram("When each resource was interrupted", scale, TOP + height, lines);
    }

    private Markup line(String resource, List<Integer> numbers, Scale scale, int y) {
        var path = new StringBuilder();
        int x = LABEL_WIDTH;
        for (int number : numbers) {
            int stop = scale.x(interruption(number).began());
            if (stop > x) path.append(horizontalLine(x, stop, y));
            x = scale.end(interruption(number));
        }
        return labelledLine(
                resource,
                y,
                path + horizontalLine(x, WIDTH, y),
                Markup.each(numbers, number -> gap(number, scale, y, y)));
    }

    /// Returns the episodes in which a healthy resource was stopped, each as the numbers of its interruptions.
    List<List<Integer>> episodes() {
        var episodes = new ArrayList<List<Integer>>();
        for (int number : happened()) {
            if (episodes.isEmpty() || !belongsTo(episodes.getLast(), interruption(number)))
                episodes.add(new ArrayList<>());
            episodes.getLast().add(number);
        }
        episodes.removeIf(episode ->
                episode.stream()
                        .noneMatch(number ->
                                interruption(number).diagnosis().kind()
                                        == InterruptionAssessment.Kind.HEALTHY));
        return episodes;
    }

    /// Returns whether the interruption has the same trigger and host of origin as the episode, and begins soon enough. A
    /// second interruption of a resource begins a new episode, because each resource has one line with one gap.
    private boolean belongsTo(List<Integer> episode, PastInterruption it) {
        PastInterruption first = interruption(episode.getFirst());
        InterruptionOrigin origin = first.diagnosis().origin();
        return origin.trigger() == it.diagnosis().origin().trigger()
                && origin.host().equals(it.diagnosis().origin().host())
                && it.began().isBefore(first.began().plus(EPISODE))
                && episode.stream()
                        .noneMatch(number -> interruption(number).resource().equals(it.resource()));
    }

    /// Draws one episode. A resource's line begins in the band of the host where it stopped, and ends in the band of the
    /// host where it ran again.
    Markup episode(List<Integer> numbers) {
        var all = numbers.stream().map(this::interruption).toList();
        Instant from = all.getFirst().began();
        Instant until =
                Collections.max(
                        all.stream()
                                .map(it ->
                                        it.end().map(PastInterruption.End::at).orElse(it.began()))
                                .toList());
        Duration margin = Duration.between(from, until).dividedBy(4).plusSeconds(2);
        var scale = new Scale(from.minus(margin), until.plus(margin));

        var resourcesByHost = new TreeMap<String, List<String>>(NaturalOrder.INSTANCE);
        for (PastInterruption it : all)
            for (var host : Stream.of(it.host(), hostAfter(it)).distinct().toList())
                resourcesByHost
                        .computeIfAbsent(host.value(), _ -> new ArrayList<>())
                        .add(it.resource());
        var parts = new ArrayList<Markup>();
        var rowByHostAndResource = new HashMap<List<String>, Integer>();
        int bottom = TOP;
        for (var host : resourcesByHost.entrySet()) {
            parts.add(
                    band(
                            host.getKey(),
                            bottom,
                            ROW_HEIGHT * (host.getValue().size() + 1) + BAND_SPACING));
            bottom += BAND_SPACING;
            for (String resource : host.getValue()) {
                bottom += ROW_HEIGHT;
                rowByHostAndResource.put(List.of(host.getKey(), resource), bottom);
            }
            bottom += ROW_HEIGHT + BAND_SPACING;
        }
        for (int number : numbers) {
            PastInterruption it = interruption(number);
            int before =
                    rowByHostAndResource.getOrDefault(
                            List.of(it.host().value(), it.resource()), TOP);
            int after =
                    rowByHostAndResource.getOrDefault(
                            List.of(hostAfter(it).value(), it.resource()), TOP);
            parts.add(
                    labelledLine(
                            it.resource(),
                            before,
                            horizontalLine(LABEL_WIDTH, scale.x(it.began()), before)
                                    + horizontalLine(scale.end(it), WIDTH, after),
                            gap(number, scale, before, after)));
        }
        PastInterruption root =
                all.stream()
                        .filter(it -> it.resource().equals(it.diagnosis().origin().resource()))
                        .findFirst()
                        .orElse(all.getFirst());
        String title = root.resource() + ": " + ReviewSentences.what(root);
        return Markup.of("<h3>{}</h3>{}", title, diagram(title, scale, bottom, parts));
    }

    private static NodeName hostAfter(PastInterruption it) {
        return it.end().map(PastInterruption.End::host).orElse(it.host());
    }

    private Markup diagram(String label, Scale scale, int height, List<Markup> parts) {
        Duration step = Duration.between(scale.from(), scale.until()).dividedBy(TICKS);
        var ticks =
                IntStream.range(0, TICKS)
                        .mapToObj(count -> scale.from().plus(step.multipliedBy(count)))
                        .toList();
        return Markup.of(
                "<div class='story' tabindex='0' role='group' aria-label='{}'><svg viewBox='0 0 {} {}'>{}{}</svg></div>",
                label,
                WIDTH,
                height,
                Markup.each(
                        ticks,
                        at ->
                                Markup.of(
                                        "<g class='tick'><path d='M{} 4V{}'/><text x='{}' y='14'>{}</text></g>",
                                        scale.x(at),
                                        TOP,
                                        scale.x(at) + 5,
                                        words.time(at))),
                Markup.each(parts, part -> part));
    }

    private static Markup band(String host, int top, int height) {
        return Markup.of(
                "<rect class='band' x='{}' y='{}' width='{}' height='{}' rx='4'/><text class='host' x='0' y='{}'>{}</text>",
                LABEL_WIDTH,
                top,
                WIDTH - LABEL_WIDTH,
                height,
                top + 18,
                host);
    }

    private static Markup labelledLine(String resource, int y, String path, Markup gaps) {
        String label =
                resource.length() > LONGEST_LABEL
                        ? resource.substring(0, LONGEST_LABEL - 1) + "…"
                        : resource;
        return Markup.of(
                "<g class='thread'><title>{}</title><text x='{}' y='{}'>{}</text><path class='stay' d='{}'/>{}</g>",
                resource,
                LABEL_WIDTH - 8,
                y + 4,
                label,
                path,
                gaps);
    }

    private static String horizontalLine(int from, int to, int y) {
        return "M" + from + " " + y + "H" + to;
    }

    /// Draws an interruption as a curve that links to its row in the table.
    ///
    /// @param before the y coordinate of the line before the gap
    /// @param after the y coordinate of the line after it
    private Markup gap(int number, Scale scale, int before, int after) {
        PastInterruption it = interruption(number);
        int from = scale.x(it.began());
        int to = scale.end(it);
        int middle = (from + to) / 2;
        return Markup.of(
                "<a class='gap {}' href='#n{}'><title>{}, {}, {}: {}</title><path class='down' d='M{} {}C{} {} {} {} {} {}'/><path d='M{} {}v12M{} {}v12'/></a>",
                cssClass(it.diagnosis().kind()),
                number,
                it.resource(),
                words.time(it.began()),
                ReviewSentences.length(it),
                ReviewSentences.what(it),
                from,
                before,
                middle,
                before,
                middle,
                after,
                to,
                after,
                from,
                before - 6,
                to,
                after - 6);
    }

    /// Returns the numbers, counted from 1, of the interruptions that took place and were not only planned.
    private List<Integer> happened() {
        return IntStream.rangeClosed(1, review.interruptions().size())
                .filter(number -> !interruption(number).onlyPlanned())
                .boxed()
                .toList();
    }

    private PastInterruption interruption(int number) {
        return review.interruptions().get(number - 1);
    }
}
