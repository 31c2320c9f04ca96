package io.systole.scheduler.facts.inventory;

import io.systole.model.LenientParser;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The utilization attributes of a node (its capacity) or of a resource (its needs), as immutable integers by name.
///
/// Missing attributes count as 0. A value without any digits counts as the smallest integer, as in Pacemaker.
public final class Utilization {
    public static final Utilization NONE = new Utilization(new String[0], new int[0]);

    /// Sorted and never changed.
    private final String[] names;

    /// In the order of the names.
    private final int[] values;

    private Utilization(String[] names, int[] values) {
        this.names = names;
        this.values = values;
    }

    public static Utilization of(Map<String, Integer> byName) {
        return ofSorted(new TreeMap<>(byName));
    }

    public static Utilization read(Map<String, String> texts) {
        var byName = new TreeMap<String, Integer>();
        texts.forEach((name, text) ->
                byName.put(name, clip(LenientParser.integer(text).orElse(Integer.MIN_VALUE))));
        return ofSorted(byName);
    }

    private static Utilization ofSorted(SortedMap<String, Integer> byName) {
        if (byName.isEmpty()) return NONE;
        var names = new String[byName.size()];
        var values = new int[byName.size()];
        int at = 0;
        for (var amount : byName.entrySet()) {
            names[at] = amount.getKey();
            values[at++] = amount.getValue();
        }
        return new Utilization(names, values);
    }

    /// Sorted by name.
    public Map<String, Integer> byName() {
        var byName = new TreeMap<String, Integer>();
        for (int i = 0; i < names.length; i++) byName.put(names[i], values[i]);
        return Collections.unmodifiableMap(byName);
    }

    public boolean isEmpty() {
        return names.length == 0;
    }

    public int of(String name) {
        int at = indexOf(name);
        return at < 0 ? 0 : values[at];
    }

    private int indexOf(String name) {
        return Arrays.binarySearch(names, name);
    }

    public Utilization plus(Utilization other) {
        return combined(other, 1);
    }

    public Utilization minus(Utilization other) {
        return combined(other, -1);
    }

    private Utilization combined(Utilization other, int sign) {
        if (other.isEmpty()) return this;
        // Usually both have the same attributes.
        boolean same = Arrays.equals(names, other.names);
        String[] all = same ? names : union(other);
        int[] sums = new int[all.length];
        for (int i = 0; i < all.length; i++) {
            int own = same ? values[i] : of(all[i]);
            int more = same ? other.values[i] : other.of(all[i]);
            sums[i] = clip((long) own + sign * (long) more);
        }
        return new Utilization(all, sums);
    }

    private String[] union(Utilization other) {
        String[] all = Arrays.copyOf(names, names.length + other.names.length);
        int count = names.length;
        for (String name : other.names) if (indexOf(name) < 0) all[count++] = name;
        all = Arrays.copyOf(all, count);
        Arrays.sort(all);
        return all;
    }

    /// Whether this capacity covers the need in each attribute that the need has.
    public boolean suffices(Utilization need) {
        boolean same = Arrays.equals(names, need.names);
        for (int i = 0; i < need.names.length; i++)
            if ((same ? values[i] : of(need.names[i])) < need.values[i]) return false;
        return true;
    }

    /// Whether this, a free capacity, is negative in any attribute.
    public boolean isExceeded() {
        return Arrays.stream(values).anyMatch(it -> it < 0);
    }

    /// Returns a negative number if this has more capacity than the other, that is, if it is greater in more attributes than it
    /// is smaller. The size of the differences does not count.
    public int compareFreeCapacity(Utilization other) {
        int balance = 0;
        if (Arrays.equals(names, other.names)) {
            for (int i = 0; i < names.length; i++)
                balance += Integer.compare(other.values[i], values[i]);
            return balance;
        }
        for (int i = 0; i < names.length; i++)
            balance += Integer.compare(other.of(names[i]), values[i]);
        for (int i = 0; i < other.names.length; i++)
            if (indexOf(other.names[i]) < 0) balance += Integer.compare(other.values[i], 0);
        return balance;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Utilization amounts
                && Arrays.equals(names, amounts.names)
                && Arrays.equals(values, amounts.values);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(names) + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return byName().toString();
    }

    private static int clip(long value) {
        return Math.clamp(value, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
}
