package io.systole.scheduler.actions.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OrderFlagsTest {
    @Test
    void everyFlagHasItsOwnBit() {
        OrderFlags all = OrderFlags.NONE;
        for (OrderFlag flag : OrderFlag.values()) {
            assertFalse(all.has(flag), flag.name());
            all = all.with(flag);
            assertTrue(all.has(flag) && OrderFlags.of(flag).isJust(flag), flag.name());
        }
        assertEquals(OrderFlag.values().length, Integer.bitCount(all.bits()));
    }

    @Test
    void flagsAreAddedRemovedAndCompared() {
        var flags = OrderFlags.of(OrderFlag.PLAIN, OrderFlag.GATE);
        assertEquals(OrderFlags.of(OrderFlag.PLAIN), flags.without(OrderFlag.GATE));
        assertEquals(flags, OrderFlags.of(OrderFlag.PLAIN).with(OrderFlags.of(OrderFlag.GATE)));
        assertTrue(flags.hasAny(OrderFlags.of(OrderFlag.GATE, OrderFlag.SERIAL)));
        assertFalse(flags.hasAny(OrderFlags.of(OrderFlag.SERIAL)));
        assertTrue(OrderFlags.of(OrderFlag.GATE).isWithin(flags));
        assertFalse(flags.isWithin(OrderFlags.of(OrderFlag.GATE)));
        assertFalse(flags.isJust(OrderFlag.PLAIN));
        assertTrue(flags.without(OrderFlag.GATE).without(OrderFlag.PLAIN).isEmpty());
        assertEquals("[PLAIN, GATE]", flags.toString());
    }
}
