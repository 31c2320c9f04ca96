package io.systole.scheduler.actions.plan;

import java.util.Arrays;

/// An immutable set of [OrderFlag]s. It is a bit mask, because plans have tens of thousands of relations whose flags are read
/// often.
public record OrderFlags(int bits) {
    public static final OrderFlags NONE = new OrderFlags(0);

    public static OrderFlags of(OrderFlag flag, OrderFlag... more) {
        int bits = bit(flag);
        for (OrderFlag one : more) bits |= bit(one);
        return new OrderFlags(bits);
    }

    @SuppressWarnings("EnumOrdinal") // The bits are never stored.
    private static int bit(OrderFlag flag) {
        return 1 << flag.ordinal();
    }

    public boolean isEmpty() {
        return bits == 0;
    }

    public boolean has(OrderFlag flag) {
        return (bits & bit(flag)) != 0;
    }

    public boolean hasAny(OrderFlags others) {
        return (bits & others.bits) != 0;
    }

    /// Whether this is the only flag.
    public boolean isJust(OrderFlag flag) {
        return bits == bit(flag);
    }

    /// Whether all flags are among the others.
    public boolean isWithin(OrderFlags others) {
        return (bits & ~others.bits) == 0;
    }

    public OrderFlags with(OrderFlag flag) {
        return new OrderFlags(bits | bit(flag));
    }

    public OrderFlags with(OrderFlags others) {
        return new OrderFlags(bits | others.bits);
    }

    public OrderFlags without(OrderFlag flag) {
        return new OrderFlags(bits & ~bit(flag));
    }

    @Override
    public String toString() {
        return Arrays.stream(OrderFlag.values()).filter(this::has).toList().toString();
    }
}
