package io.systole.scheduler.placement.decision;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// A top-down merge sort. The first half is the smaller one, and of equal elements the left one comes first.
///
/// Some of Pacemaker's orders are not transitive, so the result depends on which elements are compared. The algorithm
/// is therefore part of the behaviour. A library sort might also reject such an order.
public final class MergeSort {
    private MergeSort() {}

    public static <T> List<T> sorted(List<? extends T> list, Comparator<? super T> order) {
        @SuppressWarnings("unchecked") // the array never leaves this class
        T[] all = (T[]) list.toArray();
        sort(all.clone(), all, 0, all.length, order);
        return new ArrayList<>(Arrays.asList(all));
    }

    /// Sorts a range into `merged`, with `halves` as scratch space. Both arrays must have the same elements in this range.
    /// They swap roles on each level, which saves copying.
    private static <T> void sort(
            T[] halves, T[] merged, int from, int to, Comparator<? super T> order) {
        if (to - from < 2) return;
        int middle = from + (to - from) / 2;
        sort(/* halves= */ merged, /* merged= */ halves, from, middle, order);
        sort(/* halves= */ merged, /* merged= */ halves, middle, to, order);
        int left = from;
        int right = middle;
        for (int at = from; at < to; at++) {
            boolean isLeft =
                    right == to
                            || (left < middle && order.compare(halves[left], halves[right]) <= 0);
            merged[at] = isLeft ? halves[left++] : halves[right++];
        }
    }
}
