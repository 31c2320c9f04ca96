package io.systole.page;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.LINK;

import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

class BalancePanelIT extends BrowserFixture {
    @Test
    void aProposedMoveIsMadeByItsButton() {
        String withoutHomes = SimulatedServer.document("office").replaceAll(".*-home\".*", "");
        try (var cluster = SimulatedServer.ofDocument(withoutHomes, 60)) {
            var page = open(cluster);
            text(page, "every VM would come back").waitFor();
            for (String load : List.of("ldap 5", "dhcp 4", "proxy 5")) cluster.type("load " + load);
            text(page, "kvm3 is the busiest, at 93 % CPU.").waitFor();
            click(page.locator(".rail"), LINK, "Balance");
            text(page, "kvm3 CPU 93 → ").waitFor();
            page.locator(".panel .button.main").click();
            confirm(page);
            assertThat(page.locator("[data-host=kvm3] .measured"))
                    .not()
                    .containsText("CPU 93 %", new ContainsTextOptions().setTimeout(60_000));
        }
    }
}
