package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Hosts are drained and undrained by clicks and keys alone, and no VM is ever stopped.
class MaintenanceIT extends BrowserFixture {
    /// Simulated seconds in a real one.
    private static final int SPEED = 30;

    private static void drain(Page page, String host) {
        click(page.locator("body"), LINK, "Drain " + host);
        click(page.locator("body"), BUTTON, "Drain " + host);
        text(page, "May be shut down").waitFor();
    }

    private static void undrain(Page page, String host) {
        click(page.locator(".panel"), LINK, "Undrain " + host);
        click(page.locator("body"), BUTTON, "Undrain " + host);
        text(page, "Everything is back").waitFor();
    }

    /// Slow, so that a migration lasts until a button is pressed.
    private static SimulatedServer withLibvirt() {
        return SimulatedServer.ofDocument(
                SimulatedServer.document("founding")
                        .replace("type=\"Xen\"", "type=\"VirtualDomain\"")
                        .replace("score=\"100\"", "score=\"5\""),
                2);
    }

    @Test
    void aCancelWithoutAnAbortIsNotShownAsUnderWayForEver() {
        try (var cluster = withLibvirt()) {
            var page = open(cluster);
            cluster.type("slow domU1 200");
            page.locator("[data-place=domU1]").click();
            assertEquals(0, cluster.run("systole migrate domU1 xen2 --no-wait"));
            page.route("**/cancel?*", it -> it.fulfill(new Route.FulfillOptions().setStatus(204)));
            confirm(page.locator("body"), "Cancel the migration");
            text(page, "Cancelling the migration to xen2").waitFor();
            page.getByText("systoled on xen1 has not aborted it").waitFor();
            assertThat(page.getByText("Cancelling the migration")).hasCount(0);
        }
    }

    @Test
    void aMigrationIsCancelled() {
        try (var cluster = withLibvirt()) {
            var page = open(cluster);
            cluster.type("slow domU1 200");
            page.locator("[data-place=domU1]").click();
            assertEquals(0, cluster.run("systole migrate domU1 xen2 --no-wait"));

            confirm(page.locator("body"), "Cancel the migration");
            assertThat(page.locator("#plan[open]")).hasCount(0);
            assertThat(page.locator("[data-host=xen1] .vm.rests")).hasCount(1);

            assertThat(page.getByText("Cancelling the migration")).hasCount(0);
            assertThat(page.getByText("Cancel the migration…")).hasCount(0);
            var summary = cluster.end();
            assertEquals(0, summary.migrations());
            assertEquals(0, summary.stops());
        }
    }

    @Test
    void bothHostsAreMaintainedThoughOneMigrationIsSlowAndAnotherFails() {
        try (var cluster = SimulatedServer.of("founding", SPEED)) {
            var page = open(cluster);
            cluster.type("slow domU2 60");
            drain(page, "xen2");
            cluster.type("fail-migration domU2 xen2");
            undrain(page, "xen2");
            drain(page, "xen1");
            undrain(page, "xen1");

            press(page, "Escape", "g", "t");
            text(page, "no VM stopped").waitFor();
            assertThat(page.locator(".story .attempt")).hasCount(1);
            assertThat(page.locator(".story path.outage")).hasCount(0);
            var summary = cluster.end();
            assertEquals(0, summary.stops());
            assertEquals(4, summary.migrations());
        }
    }

    @Test
    void aDrainIsCancelledAndEveryVmIsBackWhereItWas() {
        String goesHome =
                "<meta_attributes id='m'><nvpair id='n' name='on-preference' value='relocate'/></meta_attributes>";
        String cib =
                SimulatedServer.document("office")
                        .replaceFirst("<primitive id=.backup-ip.*>", "$0" + goesHome);
        try (var cluster = SimulatedServer.ofDocument(cib, SPEED)) {
            var page = open(cluster);
            // By keys: to the second host, and there D.
            page.getByRole(LINK, new Page.GetByRoleOptions().setName("kvm1").setExact(true))
                    .first()
                    .focus();
            press(page, "ArrowRight", "D");
            page.locator(".panel .button.main").click();
            text(page, "have left").waitFor();
            click(page.locator("body"), BUTTON, "Cancel and go back…");
            assertThat(page.locator("#plan .confirm"))
                    .hasText("Undrain kvm2, and interrupt backup-ip");
            confirm(page);
            text(page, "Everything is back").waitFor();
            assertThat(page.locator("[data-host=kvm2] .vm")).hasCount(8);
            assertEquals(0, cluster.end().stops());
        }
    }

    @Test
    void whatBlocksADrainIsGroupedByItsKindOfReason() {
        String vm =
                "<primitive id='%s' class='ocf' provider='heartbeat' type='Xen'><meta_attributes id='%<s-m'><nvpair id='%<s-live' name='allow-migrate' value='true'/></meta_attributes></primitive>";
        String ban = "<rsc_location id='%s-ban' rsc='%<s' node='xen2' score='-INFINITY'/>";
        String stays =
                "<primitive id='db' class='ocf' provider='heartbeat' type='Xen'><meta_attributes id='m'><nvpair id='n' name='on-drain' value='stay'/></meta_attributes></primitive>";
        String home = "<rsc_location id='db-home' rsc='db' node='xen1' score='100'/>";
        String cib =
                SimulatedServer.document("founding")
                        .replace("</resources>", stays + "</resources>")
                        .replace(
                                "</constraints>",
                                home
                                        + ban.formatted("mail")
                                        + ban.formatted("web")
                                        + "</constraints>")
                        .replace(
                                "</resources>",
                                vm.formatted("mail") + vm.formatted("web") + "</resources>");
        try (var cluster = SimulatedServer.ofDocument(cib, SPEED)) {
            var page = open();
            page.navigate(cluster.url());
            page.locator("[data-host=xen1] .vm").nth(3).waitFor();
            click(page.locator("body"), LINK, "Drain xen1");
            text(page, "mail and web can’t leave yet").waitFor();
            text(page, "db can’t leave yet").waitFor();
            text(page, "Likewise web").click();
            assertThat(page.locator(".blocker details")).containsText("web-ban");
        }
    }

    @Test
    void aDrainThatIsBlockedSaysWhyAndContinuesWhenThereIsAWayOut() {
        try (var cluster = SimulatedServer.of("founding", SPEED)) {
            var page = open(cluster);
            drain(page, "xen2");
            press(page, "Escape");
            click(page.locator("body"), LINK, "Drain xen1");
            text(page, "domU1 and domU2 can’t leave yet").waitFor();
            text(page, "No other host is in service").waitFor();
            assertThat(page.locator(".blocker .button.main")).hasText("Undrain xen2 first");
            click(page.locator(".panel"), BUTTON, "Drain xen1 partly");

            press(page, "Escape");
            click(page.locator("body"), LINK, "Undrain xen2");
            click(page.locator("body"), BUTTON, "Undrain xen2");
            press(page, "Escape");
            assertThat(page.locator("[data-host=xen1] .vacant")).containsText("May be shut down");
            assertThat(page.locator("[data-host=xen2] .vm")).hasCount(2);
            assertEquals(0, cluster.end().stops());
        }
    }

    @Test
    void aStuckDrainNamesItsNextAttemptAndOffersNothingForTheStorage() {
        String withStorage =
                SimulatedServer.document("founding")
                        .replace(
                                "</resources>",
                                "<clone id='storage-clone'><primitive id='storage' class='ocf' provider='heartbeat' type='Filesystem'/></clone></resources>")
                        .replace(
                                "</constraints>",
                                "<rsc_order id='storage-first' first='storage-clone' then='domU1'/><rsc_colocation id='with-storage' rsc='domU1' with-rsc='storage-clone' score='INFINITY'/></constraints>");
        try (var cluster = SimulatedServer.ofDocument(withStorage, SPEED)) {
            var page = open(cluster);
            cluster.type("fail-migration domU1 xen2 99");
            click(page.locator("body"), LINK, "Drain xen1");
            click(page.locator("body"), BUTTON, "Drain xen1");
            var panel = page.locator(".panel");
            assertThat(panel)
                    .containsText(
                            Pattern.compile(
                                    "domU1 can’t leave yet[^`]*storage\\s+must stay[^`]*The next attempt is at \\d\\d:\\d\\d\\."));
            assertThat(panel).not().containsText("relocate storage");
        }
    }
}
