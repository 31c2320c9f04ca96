package io.systole.control.guest.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Each VM is named after its memory.
class MigrationEstimateTest {
    @Test
    void twoSizesShowTheFixedTimeAndTheSpeed() {
        assertEquals(103, seconds(Map.of("100", 8_000L, "500", 28_000L), "2000"));
    }

    @Test
    void aVmTakesAsLongAsBefore() {
        assertEquals(90, seconds(Map.of("100", 90_000L, "500", 28_000L), "100"));
    }

    @Test
    void similarSizesDoNotTiltTheLine() {
        assertEquals(202, seconds(Map.of("990", 30_000L, "1010", 14_000L), "10000"));
    }

    private static long seconds(Map<String, Long> pastMillis, String vm) {
        return new MigrationEstimate(pastMillis, it -> Optional.of(Long.valueOf(it)))
                .of(vm)
                .orElseThrow()
                .toSeconds();
    }
}
