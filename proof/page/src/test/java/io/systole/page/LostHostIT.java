package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import org.junit.jupiter.api.Test;

/// Two of three hosts are lost. The last one has no quorum, so it fences nothing by itself and waits for a person.
class LostHostIT extends BrowserFixture {
    private static final int SPEED = 30;

    /// Presses the button for kvm2, and types its command for kvm3: both hosts are then known to be off.
    private void mend(String button, String expected) {
        try (var cluster = SimulatedServer.of("office", SPEED)) {
            var page = open(cluster);
            cluster.type("kill kvm2");
            cluster.type("kill kvm3");
            text(page, "The cluster has no quorum").waitFor();
            assertThat(state(page, "kvm2")).hasText("lost");

            click(page.locator("[data-host=kvm2]"), LINK, "kvm2");
            String command = commandBeside(page, button + "…");
            assertEquals(expected, command);
            confirm(page.locator(".panel"), button);
            assertThat(state(page, "kvm2")).hasText("out of the cluster");
            assertThat(state(page, "kvm3")).hasText("lost");

            assertEquals(0, cluster.run(command.replace("kvm2", "kvm3"), "--yes"));
            assertThat(state(page, "kvm3")).hasText("out of the cluster");
            click(page.locator("body"), LINK, "Timeline");
            assertThat(page.locator(".log")).containsText("kvm2 was lost; ");
        }
    }

    private static Locator state(Page page, String host) {
        return page.locator("[data-host=%s] .state".formatted(host));
    }

    @Test
    void aLostHostIsFencedByAButtonOrItsCommand() {
        mend("Fence kvm2", "systole fence kvm2");
    }

    @Test
    void aHostThatSomebodyHasSeenToBeOffIsConfirmedByAButtonOrItsCommand() {
        mend("I have seen that kvm2 is off", "systole fence confirm kvm2");
    }
}
