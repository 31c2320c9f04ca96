package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.http.json.Json;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class PlaybackTest {
    private final StringWriter text = new StringWriter();
    private final PrintWriter out = new PrintWriter(text);

    private static MaintenanceSummary play(ClockSpeed pace, View view) throws InterruptedException {
        var document = Documents.read(Example.FOUNDING).root();
        return new DevSession(document, "a story", pace, 1, _ -> {}).runDemo(view);
    }

    @Test
    void whatHappensDoesNotDependOnThePace() throws InterruptedException {
        play(new ClockSpeed.Max(), new PlainView(out));
        String atOnce = text.toString();
        text.getBuffer().setLength(0);
        play(new ClockSpeed.Times(30), new PlainView(out));
        assertEquals(atOnce, text.toString());
    }

    @Test
    void thePictureShowsTheProgressOfAMigrationAndWhenAHostIsSafeToPowerOff()
            throws InterruptedException {
        play(new ClockSpeed.Times(30), new LiveView(out, "a story", () -> 40));
        assertTrue(text.toString().contains("migrating to xen1"));
        assertTrue(text.toString().contains("█████"));
        assertTrue(text.toString().contains("safe to power off"));
    }

    @Test
    void theTableReportsWhatWasMeasured() throws InterruptedException {
        var result = play(new ClockSpeed.Max(), View.NONE);
        assertEquals(
                """
                VM     MIGRATIONS  STOPS  INTERRUPTION
                domU1           2      0  none
                domU2           2      0  none

                4 migrations, 0 stops.\
                """,
                String.join("\n", result.table()));
        assertEquals(0, result.exitCode());
        assertTrue(Json.write(result.data()).contains("\"migrations\": 4"));
    }
}
