package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/// What is supposed happens on the page only, until it is applied.
class WhatIfIT extends BrowserFixture {
    @Test
    void aFailureIsSupposedAndDiscarded() {
        try (var cluster = SimulatedServer.of("office", 30)) {
            var page = open(cluster);
            click(page.locator("body"), BUTTON, "Try it: what if kvm2 fails?");
            text(page, "If kvm2 failed,").waitFor();
            text(page, "all of them would come back").waitFor();
            assertThat(page.locator("[data-host=kvm2] .gone")).hasCount(8);
            assertThat(page.getByText("Apply")).hasCount(0);

            press(page, "Escape");
            text(page, "Protected.").waitFor();
            assertThat(page.locator(".gone, .would")).hasCount(0);
            assertEquals(0, cluster.end().migrations());
        }
    }

    @Test
    void aDrainIsSupposedWithAMigrationThatFailsAndThenApplied() {
        try (var cluster = SimulatedServer.of("founding", 30)) {
            var page = open(cluster);
            page.locator(".top select").selectOption("drain xen2");
            text(page, "no VM would be interrupted").waitFor();
            page.locator(".strip select").selectOption("failMigrations domU2");
            text(page, "domU2 would stay on xen2 and run on").waitFor();

            page.getByText("Apply 1 change").click();
            confirm(page);
            assertThat(page.locator("[data-host=xen2] .vacant")).containsText("May be shut down");
            var summary = cluster.end();
            assertEquals(1, summary.migrations());
            assertEquals(0, summary.stops());
        }
    }

    @Test
    void aMigrationIsSupposedAndThenApplied() {
        // Stickiness counts more than the home host, so the VM does not go back by itself.
        String settling =
                SimulatedServer.document("founding").replace("score=\"100\"", "score=\"5\"");
        try (var cluster = SimulatedServer.ofDocument(settling, 30)) {
            var page = open(cluster);
            page.locator("[data-place=domU1]").click();
            text(page, "What if it migrates to xen2?").click();
            text(page, "If domU1 migrated to xen2,").waitFor();
            assertThat(page.locator("[data-host=xen2] .would")).containsText("domU1");
            String command = page.locator(".strip .command span").first().textContent();
            assertEquals("systole migrate domU1 xen2", command);

            page.getByText("Apply 1 change").click();
            confirm(page);
            assertThat(page.locator("[data-host=xen2] .vm.rests")).hasCount(2);
            assertThat(page.locator("[data-host=xen1] .vm")).hasCount(0);

            assertEquals(0, cluster.run("systole migrate domU1 xen1"));
            assertEquals(0, cluster.run(command), "the command does the same");
            assertThat(page.locator("[data-host=xen2] .vm.rests")).hasCount(2);
            var summary = cluster.end();
            assertEquals(3, summary.migrations());
            assertEquals(0, summary.stops());
        }
    }
}
