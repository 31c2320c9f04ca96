package io.systole.bench.balance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class BalanceBenchmarkTest {
    private final Workload work = Workload.of(Workload.Kind.JOBS, 3, 1);

    @Test
    void bothStrategiesServeMoreDemandThanNone() {
        double none = BalanceBenchmark.run(work, (_, _) -> Optional.empty()).unserved();
        assertTrue(
                BalanceBenchmark.run(work, new ProxmoxStrategy(work, 0.05)).unserved() < none / 2);
        assertTrue(BalanceBenchmark.run(work, new SystoleStrategy(work)).unserved() < none / 2);
    }
}
