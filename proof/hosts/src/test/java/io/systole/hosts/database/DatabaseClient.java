package io.systole.hosts.database;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A client of the [DatabaseGuest] outside the hosts. It commits rows over one connection, and connects again if that is
/// lost or stays silent.
public final class DatabaseClient implements AutoCloseable {
    public static final Duration USUAL_PATIENCE = Duration.ofSeconds(40);

    /// A row that the server has acknowledged.
    private record Row(long id, Instant at, int connection) {}

    /// The time between two acknowledgements.
    public record Wait(Instant from, Instant until) {
        public long millis() {
            return Duration.between(from, until).toMillis();
        }

        public long seconds() {
            return Duration.between(from, until).toSeconds();
        }
    }

    private final Cluster cluster;
    private final List<Row> rows = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;
    private volatile Duration patience = USUAL_PATIENCE;
    private long lastId;

    public DatabaseClient(Cluster cluster) {
        this.cluster = cluster;
        Thread.ofPlatform().daemon().name("database client").start(this::write);
    }

    private Process connect() throws IOException {
        return cluster.startOutside(
                "mariadb",
                "--no-defaults",
                "--host=" + DatabaseGuest.ADDRESS,
                "--user=shop",
                "--connect-timeout=5",
                "--skip-ssl",
                "--skip-reconnect",
                "--unbuffered",
                "--skip-column-names",
                "shop");
    }

    private void write() {
        for (int connection = 0; !isClosed; connection++) {
            try {
                Process client = connect();
                try {
                    writeOver(client, connection);
                } finally {
                    end(client);
                }
            } catch (IOException lost) { // It connects again.
            }
            Await.pause(Duration.ofMillis(500));
        }
    }

    private void writeOver(Process client, int connection) throws IOException {
        while (!isClosed) {
            long id = ++lastId;
            client.outputWriter()
                    .append("INSERT INTO orders VALUES (%d) RETURNING id;\n".formatted(id))
                    .flush();
            var limit =
                    CompletableFuture.runAsync(
                            () -> end(client),
                            CompletableFuture.delayedExecutor(
                                    patience.toSeconds(), TimeUnit.SECONDS));
            String answer = client.inputReader().readLine();
            limit.cancel(/* mayInterruptIfRunning= */ false);
            if (!Long.toString(id).equals(answer)) return;
            rows.add(new Row(id, Instant.now(), connection));
            Await.pause(Duration.ofMillis(200));
        }
    }

    private static void end(Process client) {
        client.descendants().forEach(ProcessHandle::destroyForcibly);
    }

    /// Sets how long it waits for an answer, from the next row on.
    public void setPatience(Duration time) {
        patience = time;
        untilAnswered();
    }

    public void untilAnswered() {
        assertTrue(isAnsweredWithin(Duration.ofMinutes(10)), "the database answers");
    }

    public boolean isAnsweredWithin(Duration limit) {
        int before = rows.size();
        return Await.atMost(limit, () -> rows.size() > before + 5);
    }

    /// Returns the number of connections over which a row was acknowledged.
    public long connections() {
        return rows.stream().map(Row::connection).distinct().count();
    }

    public Wait longestWaitAfter(Instant time) {
        return IntStream.range(1, rows.size())
                .mapToObj(it -> new Wait(rows.get(it - 1).at, rows.get(it).at))
                .filter(it -> it.until.isAfter(time))
                .max(Comparator.comparingLong(Wait::millis))
                .orElseThrow();
    }

    /// Returns the acknowledged rows that the database does not have.
    public List<Long> lostRows() throws IOException {
        var lost = new ArrayList<>(rows.stream().map(Row::id).toList());
        Process client = connect();
        client.outputWriter().append("SELECT id FROM orders;\n").close();
        lost.removeAll(client.inputReader().lines().map(Long::valueOf).collect(Collectors.toSet()));
        return lost;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
