package io.systole.scheduler.placement.capacity;

import io.systole.scheduler.facts.inventory.Node;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reproduces the order in which Pacemaker's scheduler iterates over the nodes of a resource, to break ties in the same way.
///
/// Pacemaker keeps the nodes in a hash table by id, and takes the first of several equally capable ones. The order was
/// found by observing its choices: nodes 1 to 5 come as 1, 3, 5, 2, 4. It is exact for few nodes. With more nodes, ids
/// collide, and it is nearly always right.
final class HashTableOrder {
    private static final int SMALLEST = 8;

    private HashTableOrder() {}

    /// @param nodes in natural name order, in which they are inserted into the table
    static List<Node> of(List<Node> nodes) {
        return iterationOrder(
                iterationOrder(nodes)); // every resource has a copy of the first table
    }

    /// Inserts the nodes into a simulated hash table with open addressing, and returns them in the order of its slots. The
    /// constants for hashing and growth here and below serve only to reproduce the observed order.
    private static List<Node> iterationOrder(List<Node> nodes) {
        @Nullable Node[] table = new Node[SMALLEST];
        int count = 0;
        for (Node node : nodes) {
            put(table, node);
            count++;
            if (table.length <= count + count / 16) table = grown(table, count);
        }
        return entries(table);
    }

    private static @Nullable Node[] grown(@Nullable Node[] table, int count) {
        int size = Math.max(SMALLEST, Integer.highestOneBit(count * 4 / 3) * 2);
        @Nullable Node[] larger = new Node[size];
        for (Node node : entries(table)) put(larger, node);
        return larger;
    }

    private static List<Node> entries(@Nullable Node[] table) {
        var entries = new ArrayList<Node>();
        for (Node node : table) if (node != null) entries.add(node);
        return entries;
    }

    private static void put(@Nullable Node[] table, Node node) {
        int place =
                Integer.remainderUnsigned(
                        node.id().hashCode() * 11, largestPrimeBelow(table.length));
        for (int step = 1; table[place] != null; step++)
            place = (place + step) & (table.length - 1);
        table[place] = node;
    }

    private static int largestPrimeBelow(int size) {
        int candidate = size - 1;
        while (!isPrime(candidate)) candidate--;
        return candidate;
    }

    private static boolean isPrime(int number) {
        for (int divisor = 2; divisor * divisor <= number; divisor++)
            if (number % divisor == 0) return false;
        return true;
    }
}
