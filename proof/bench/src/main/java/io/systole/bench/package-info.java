/// Generated clusters of any size, and benchmarks that use them.
///
/// `GenerateCluster` writes a CIB, `StagesBenchmark` (JMH) times each stage, `WarmTiming` times complete runs on a warm JVM for
/// `bench/compare.sh`. Nothing here is part of the product, and no test checks a time.
@NullMarked
package io.systole.bench;

import org.jspecify.annotations.NullMarked;
