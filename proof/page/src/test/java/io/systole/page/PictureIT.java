package io.systole.page;

import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.LINK;

import com.microsoft.playwright.Page;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Makes the picture that the README begins with: a host of the office is being drained.
@EnabledIfSystemProperty(named = "systole.rewrite", matches = "true")
class PictureIT extends BrowserFixture {
    @Test
    void theReadmeShowsThePage() {
        try (var cluster = SimulatedServer.of("office", 10)) {
            Page page = open(cluster);
            page.setViewportSize(1440, 780);
            text(page, "Protected").waitFor();
            click(page.locator("body"), LINK, "Drain kvm3");
            click(page.locator("body"), BUTTON, "Drain kvm3");
            text(page, "2 of 6 have left").waitFor();
            page.waitForTimeout(1000); // until the next ones have made some way
            page.screenshot(
                    new Page.ScreenshotOptions()
                            .setPath(Path.of(System.getProperty("systole.home"), "docs/page.png")));
        }
    }
}
