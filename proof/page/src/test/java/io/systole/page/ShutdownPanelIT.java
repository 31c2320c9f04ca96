package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.options.AriaRole;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShutdownPanelIT extends BrowserFixture {
    @Test
    void theClusterStopsAndComesBackByItsButtons() throws IOException {
        try (var cluster = SimulatedServer.of("office", 100)) {
            var page = open(cluster);
            click(page.locator(".rail"), AriaRole.LINK, "Shut down the cluster");
            page.getByLabel("Time limit").fill("1s");
            assertEquals(List.of(), barriers(page));
            click(page.locator(".panel"), AriaRole.BUTTON, "Stop everything…");
            text(page, "The stops don't fit into 1").waitFor();
            assertEquals(0, page.locator("#plan .confirm").count());
            click(page.locator("#plan"), AriaRole.BUTTON, "Close");
            assertThat(page.locator("#plan")).isHidden();

            page.getByLabel("Time limit").fill("30m");
            click(page.locator(".panel"), AriaRole.BUTTON, "Stop everything…");
            text(page, "The order of the stops").waitFor();
            confirm(page);
            text(page, "Stopped on request. The cluster is shut down.").waitFor();
            confirm(page.locator("main"), "End the shutdown");
            text(page, "every VM would come back").waitFor();

            List<String> table = cluster.end().table();
            assertTrue(table.stream().anyMatch(it -> it.matches("ldap +0 +1 .*")), table::toString);
        }
    }
}
