package io.systole.scheduler.facts.inventory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class UtilizationTest {
    @Test
    void unitsAreIgnoredAndInvalidValuesAreTheSmallestNumber() {
        assertEquals(4, Utilization.read(Map.of("memory", "4GB")).of("memory"));
        assertEquals(Integer.MIN_VALUE, Utilization.read(Map.of("memory", "lots")).of("memory"));
    }

    @Test
    void missingAttributesCountAsZero() {
        var node = Utilization.of(Map.of("cpu", 2));
        assertTrue(node.suffices(Utilization.of(Map.of("cpu", 2))));
        assertFalse(node.suffices(Utilization.of(Map.of("gpu", 1))));
        assertEquals(-3, node.minus(Utilization.of(Map.of("gpu", 3))).of("gpu"));
    }

    @Test
    void sumsHaveTheAttributesOfBothAndAreClipped() {
        var sum =
                Utilization.of(Map.of("cpu", 2, "disk", 1))
                        .plus(Utilization.of(Map.of("gpu", 3, "cpu", 1)));
        assertEquals(Utilization.of(Map.of("cpu", 3, "disk", 1, "gpu", 3)), sum);
        assertEquals("{cpu=3, disk=1, gpu=3}", sum.toString());
        var most = Utilization.of(Map.of("cpu", Integer.MAX_VALUE));
        assertEquals(most, most.plus(most));
        assertEquals(most, Utilization.NONE.plus(most));
    }

    @Test
    void theComparisonCountsAttributesNotAmounts() {
        var muchOfOne = Utilization.of(Map.of("cpu", 100, "memory", 1, "disk", 1));
        var moreOfTwo = Utilization.of(Map.of("cpu", 1, "memory", 2, "disk", 2));
        assertTrue(moreOfTwo.compareFreeCapacity(muchOfOne) < 0);
        assertTrue(muchOfOne.compareFreeCapacity(moreOfTwo) > 0);
    }
}
