package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.LINK;

import org.junit.jupiter.api.Test;

/// The office's database does not survive a migration.
class UnhealthyIT extends BrowserFixture {
    @Test
    void theFailedCheckIsShownUntilItIsDismissed() {
        try (var cluster = SimulatedServer.of("office", 60)) {
            var page = open(cluster);
            cluster.type("lose-service db");
            cluster.type("drain kvm3");
            text(page, "db is unhealthy: its check has failed after its migration").waitFor();
            var tile = page.locator(".hosts .vm[data-place=db]");
            assertThat(tile).containsText("unhealthy");

            tile.click();
            assertThat(page.locator(".panel .lead")).containsText("Connection refused");
            confirm(page.locator(".panel"), "Dismiss the failed check");
            assertThat(tile).not().containsText("unhealthy");

            click(page.locator("body"), LINK, "Timeline");
            assertThat(page.locator(".log")).containsText("db became unhealthy on kvm");
            assertThat(page.locator(".log")).containsText("The service of db was down for");
            assertThat(page.locator(".services .migrating")).hasCount(1);
            assertThat(page.locator(".services .down")).hasCount(1);
        }
    }
}
