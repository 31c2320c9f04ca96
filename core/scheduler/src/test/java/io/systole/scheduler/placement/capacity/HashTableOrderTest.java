package io.systole.scheduler.placement.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.inventory.Node;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HashTableOrderTest {
    @Test
    void nodesComeInTheSameOrderAsInPacemaker() {
        var order = HashTableOrder.of(nodes(5)).stream().map(Node::toString).toList();
        assertEquals(List.of("n1", "n3", "n5", "n2", "n4"), order);
    }

    @Test
    void noNodeIsLostWhenTheTableGrows() {
        var nodes = nodes(40);
        assertEquals(Set.copyOf(nodes), Set.copyOf(HashTableOrder.of(nodes)));
    }

    /// The node `n1` has the id 1, and so on.
    private static List<Node> nodes(int count) {
        String[] names =
                IntStream.rangeClosed(1, count).mapToObj(id -> "n" + id).toArray(String[]::new);
        return Stages.place(new SmallCluster(names)).inventory().nodes();
    }
}
