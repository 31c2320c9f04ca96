package io.systole.host.precheck;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConnectionTestsTest {
    private static final NodeName TARGET = new NodeName("xen2");
    private static final List<Hypervisor.Guest> GUESTS =
            List.of(new Hypervisor.Guest("web", Map.of("config", "/web.xml")));

    private volatile CompletableFuture<String> answer = new CompletableFuture<>();
    private final ConnectionTests tests =
            new ConnectionTests(new HelperPrechecks(_ -> answer.join() + "\nok"));

    @Test
    @Timeout(30)
    void theLastResultStandsInUntilASlowTestHasEnded() {
        Instant later = Instant.EPOCH.plusSeconds(10);
        tests.begin(GUESTS, List.of(TARGET), Instant.EPOCH);
        assertEquals(PrecheckResult.Unchecked.class, tests.results(later).getFirst().getClass());
        answer.complete("reachable xen2");
        while (!tests.results(later).isEmpty()) tests.awaitBriefly();

        answer = new CompletableFuture<>();
        tests.begin(GUESTS, List.of(TARGET), later);
        assertEquals(List.of(), tests.results(later.plusSeconds(3)));

        answer.complete("unreachable xen2 no route");
        while (tests.results(later.plusSeconds(3)).isEmpty()) tests.awaitBriefly();
        assertEquals(
                List.of(new PrecheckResult.Unreachable("web", TARGET, "no route")),
                tests.results(later));
    }
}
