package io.systole.random;

import org.junit.jupiter.api.Test;

class RandomClustersIT {
    @Test
    void aRandomClusterGetsASafePlan() {
        Series.check("cluster", 600, choices -> new RandomCluster(choices).document());
    }
}
