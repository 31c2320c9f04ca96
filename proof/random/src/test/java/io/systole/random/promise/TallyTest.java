package io.systole.random.promise;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TallyTest {
    @ParameterizedTest
    @EnumSource(Exemption.class)
    void theManualHasTheSectionOfEachExemption(Exemption exemption) throws IOException {
        String[] parts = exemption.anchor().split("#", 2);
        Path page = Path.of(System.getProperty("systole.home", "../.."), "docs", parts[0]);
        List<String> anchors =
                Files.readAllLines(page).stream()
                        .filter(it -> it.startsWith("#"))
                        .map(it -> it.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", ""))
                        .map(it -> it.strip().replace(' ', '-'))
                        .toList();

        assertTrue(anchors.contains(parts[1]), exemption.anchor());
    }

    @Test
    void onlyABrokenPromiseWithoutAnExemptionIsAFinding() {
        var tally = new Tally();
        var findings = new ArrayList<Integer>();
        for (int i = 0; i < 10; i++) {
            int number = i;
            tally.judge(Promise.DRAIN_ENDS, number > 2)
                    .unless(Exemption.UNMANAGED, () -> number != 0)
                    .orElse(() -> findings.add(number));
        }

        assertEquals(List.of(0), findings);
        assertEquals(List.of(Promise.DRAIN_ENDS), tally.oftenExcused(10));
        for (int i = 0; i < 10; i++) tally.count(Promise.DRAIN_ENDS);
        assertEquals(List.of(), tally.oftenExcused(10));
    }
}
