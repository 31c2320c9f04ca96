package io.systole.page;

import static com.microsoft.playwright.options.AriaRole.LINK;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// The page only estimates the cluster's time, so a decision may seem to lie in its future.
class LaggingClockIT extends BrowserFixture {
    private static final String STOP_THE_CLOCK =
            """
            async () => {
                const {now, page} = await import('./live/page.js');
                const past = now() - 60e3;
                page.clock.now = () => past;
            }
            """;

    @Test
    void theMovesOfADrainAreFetchedAllTheSame() {
        try (var cluster = SimulatedServer.of("office", 60)) {
            var page = open(cluster);
            page.evaluate(STOP_THE_CLOCK);
            var moves =
                    page.waitForResponse(
                            it -> it.url().contains("/v1/moves?"),
                            () -> {
                                cluster.type("drain kvm3");
                                click(page.locator("body"), LINK, "Timeline");
                            });
            assertEquals(200, moves.status(), moves.url());
            page.locator(".log").getByText("kvm3").first().waitFor();
        }
    }
}
