package io.systole.random.room;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Takes one host out of generated full clusters, and compares the result with the [RoomOracle].
///
/// `systole.room.percent` is the share of the clusters to try, and `systole.room.seed` the first seed.
class LeastLossIT {
    private static final int PERCENT = Integer.getInteger("systole.room.percent", 5);

    @ParameterizedTest
    @CsvSource({"2000, 75, 97, false, 99.5", "400, 97, 115, false, 99.5", "400, 85, 105, true, 98"})
    void nearlyAllHaveTheLeastLoss(int all, int least, int most, boolean isMixed, double share) {
        long first = Long.getLong("systole.room.seed", 1);
        int count = all * PERCENT / 100;
        List<String> misses =
                LongStream.range(first, first + count)
                        .parallel()
                        .mapToObj(seed ->
                                miss(seed, FullCluster.generate(seed, least, most, isMixed))
                                        .map(it -> seed + ": " + it))
                        .flatMap(Optional::stream)
                        .toList();
        System.out.printf(
                "%d to %d %%%s: %d of %d are missed%n",
                least, most, isMixed ? ", mixed" : "", misses.size(), count);
        misses.forEach(System.out::println);
        assertTrue(misses.size() <= count * (100 - share) / 100, misses::toString);
    }

    /// A result that the oracle can't judge is a miss.
    private static Optional<String> miss(long seed, FullCluster cluster) {
        Placement placement;
        try {
            placement = Placement.byScheduler(cluster);
        } catch (AssertionError broken) {
            throw new AssertionError(
                    "%d: %s in %s".formatted(seed, broken.getMessage(), cluster), broken);
        }
        RoomOracle.Answer better = RoomOracle.better(placement);
        if (better != RoomOracle.Answer.NONE)
            return Optional.of("less than %s: %s".formatted(placement.losses(), better));
        // More than 2k + 3, where k suffice.
        int fewer = Math.floorDiv(placement.migrationsForRoom() - 4, 2);
        RoomOracle.Answer calmer =
                fewer < 0 ? RoomOracle.Answer.NONE : RoomOracle.withMigrations(placement, fewer);
        return Optional.of(
                        "%d instead of %d migrations: %s"
                                .formatted(fewer, placement.migrationsForRoom(), calmer))
                .filter(_ -> calmer != RoomOracle.Answer.NONE);
    }
}
