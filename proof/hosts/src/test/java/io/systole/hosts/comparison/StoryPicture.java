package io.systole.hosts.comparison;

import io.systole.hosts.cluster.GuestStay;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/// Draws two stories, one above the other: each guest is a line with a gap where it was down.
///
/// Uses the colours of the web page, and dark ones if the reader prefers them.
public final class StoryPicture {
    private static final int LEFT = 196;
    private static final int RIGHT = 868;

    @SuppressWarnings("InlineFormatString") // a template of forty lines
    private static final String FRAME =
            """
            <svg xmlns="http://www.w3.org/2000/svg" width="900" height="360" viewBox="0 0 900 360" role="img" aria-labelledby="title story">
            <title id="title">One live migration fails</title>
            <desc id="story">%s</desc>
            <style>
              text {
                font: 13px system-ui, -apple-system, 'Segoe UI', Helvetica, Arial, sans-serif; fill: #46565f;
                paint-order: stroke; stroke: #fff; stroke-width: 5px; stroke-linejoin: round
              }
              line { stroke-width: 5; stroke-linecap: round; stroke: #13212a }
              .title { font-size: 20px; font-weight: 600; letter-spacing: -.012em; fill: #13212a }
              .name { font-size: 14px; font-weight: 600; fill: #13212a }
              .middle { text-anchor: middle }
              .sheet { fill: #fff }
              line.rule { stroke-width: 1; stroke: #cfd7db }
              line.failure { stroke-width: 1; stroke: #46565f }
              line.moves { stroke: #2a45d6 }
              line.down { stroke-width: 3; stroke-dasharray: 0 8; stroke: #b3211b }
              text.moves { fill: #2a45d6 }
              text.down { fill: #b3211b }
              @media (prefers-color-scheme: dark) {
                text { fill: #adbac2; stroke: #19242b }
                line { stroke: #e8eef1 }
                .title, .name { fill: #e8eef1 }
                .sheet { fill: #19242b }
                line.rule { stroke: #2b3942 }
                line.failure { stroke: #adbac2 }
                line.moves { stroke: #93a7ff }
                line.down { stroke: #ff9186 }
                text.moves { fill: #93a7ff }
                text.down { fill: #ff9186 }
              }
            </style>
            <rect class="sheet" width="900" height="360" rx="6"/>
            %s</svg>
            """;

    private final StringBuilder drawing = new StringBuilder();

    private StoryPicture() {}

    public static String of(Story stock, Story systole) {
        var picture = new StoryPicture();
        picture.text(32, 44, "title", "One live migration fails");
        picture.text(
                32,
                68,
                "",
                "vm1 is to leave its host for maintenance, and vm2 depends on vm1. This is what the two noticed.");
        picture.scale();
        picture.story(152, "Pacemaker", stock);
        picture.story(252, "with Systole", systole);
        return FRAME.formatted(
                "Under Pacemaker's scheduler both guests are rebooted. Under Systole both go on, and vm1 moves live at the second attempt.",
                picture.drawing);
    }

    private void scale() {
        for (int second = 0; second <= Story.AFTER.toSeconds(); second += 5) {
            double x = x(Duration.ofSeconds(second));
            boolean isFailure = second == 0;
            drawing.append(
                    String.format(
                            Locale.ROOT,
                            "<line class=\"%2$s\" x1=\"%1$.1f\" y1=\"112\" x2=\"%1$.1f\" y2=\"308\"/>%n",
                            x,
                            isFailure ? "failure" : "rule"));
            text(x, 330, "middle", isFailure ? "the migration fails" : second + " s");
        }
    }

    private void story(int y, String scheduler, Story story) {
        text(32, y + 5, "name", scheduler);
        for (String guest : List.of("vm1", "vm2")) {
            text(LEFT - 40, y + 5, "", guest);
            guest(y, story, story.stays().getOrDefault(guest, List.of()));
            if (guest.equals("vm1") && !story.migration().isEmpty()) migration(y, story);
            y += 40;
        }
    }

    private void guest(int y, Story story, List<GuestStay> stays) {
        GuestStay before = null;
        for (GuestStay stay : stays) {
            if (before != null && before.boot() < stay.boot()) {
                Duration margin = Duration.ofMillis(350);
                line(y, "down", story, before.until().plus(margin), stay.from().minus(margin));
                double middle = (x(story, before.until()) + x(story, stay.from())) / 2;
                long seconds =
                        Math.round(
                                Duration.between(before.until(), stay.from()).toMillis() / 1000.0);
                text(middle, y - 10, "down middle", "down for %d s, rebooted".formatted(seconds));
            } else if (before != null) {
                line(y, "", story, before.until(), stay.from());
            }
            line(y, "", story, stay.from(), stay.until());
            before = stay;
        }
    }

    private void migration(int y, Story story) {
        Instant from = story.migration().getFirst();
        Instant until = story.migration().getLast();
        line(y, "moves", story, from, until);
        text(
                (x(story, from) + x(story, until)) / 2,
                y - 10,
                "moves middle",
                "moves live, at the second attempt");
    }

    private void line(int y, String kind, Story story, Instant from, Instant until) {
        drawing.append(
                String.format(
                        Locale.ROOT,
                        "<line class=\"%s\" x1=\"%.1f\" y1=\"%d\" x2=\"%.1f\" y2=\"%d\"/>%n",
                        kind,
                        x(story, from),
                        y,
                        x(story, until),
                        y));
    }

    private void text(double x, int y, String kind, String text) {
        drawing.append(
                String.format(
                        Locale.ROOT,
                        "<text class=\"%s\" x=\"%.1f\" y=\"%d\">%s</text>%n",
                        kind,
                        x,
                        y,
                        text));
    }

    private static double x(Story story, Instant at) {
        return x(Duration.between(story.failure(), at));
    }

    /// Times outside the picture are drawn at its edge.
    private static double x(Duration sinceFailure) {
        double share =
                (double) sinceFailure.plus(Story.BEFORE).toMillis()
                        / Story.BEFORE.plus(Story.AFTER).toMillis();
        return LEFT + Math.clamp(share, 0, 1) * (RIGHT - LEFT);
    }
}
