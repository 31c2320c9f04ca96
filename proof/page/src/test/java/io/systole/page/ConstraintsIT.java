package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Dependencies and separations are changed on their page, after their plan.
class ConstraintsIT extends BrowserFixture {
    private static void choose(Page page, String... values) {
        for (int i = 0; i < values.length; i++)
            page.locator(".new-constraint select").nth(i).selectOption(values[i]);
        click(page.locator(".new-constraint"), BUTTON, "Add…");
    }

    @Test
    void constraintsAreAddedAndRemovedButACycleIsNotOffered() throws IOException {
        try (var cluster = SimulatedServer.of("founding", 60)) {
            var page = open(cluster);
            page.evaluate("() => { location.hash = 'dependencies' }");
            var plan = page.locator("#plan");
            var listed = page.locator(".constraints li > span");

            choose(page, "domU1", "depends", "domU2");
            assertThat(plan).containsText("domU2 starts after domU1 (someid)");
            assertThat(plan.locator(".confirm")).hasCount(0);
            click(plan, BUTTON, "Close");

            choose(page, "domU2", "start-only", "domU1");
            assertThat(plan).containsText("If domU1 fails, domU2 keeps running.");
            assertThat(page.locator("path.start-only")).hasCount(0);
            assertEquals(
                    "systole depend domU2 --on domU1 --start-only",
                    plan.locator(".command span").first().textContent());
            assertEquals(List.of(), barriers(page));
            confirm(page);
            assertThat(listed).hasText("domU2 starts after, but does not restart with domU1");
            assertThat(page.locator("path.start-only")).hasCount(1);

            choose(page, "domU1", "apart", "domU2");
            confirm(page);
            assertThat(listed.last()).hasText("domU1 avoids, if possible, the host of domU2");

            for (int left = 1; left >= 0; left--) {
                page.getByText("Remove…").last().click();
                confirm(page);
                assertThat(listed).hasCount(left);
            }
            assertEquals(0, cluster.end().stops());
        }
    }
}
