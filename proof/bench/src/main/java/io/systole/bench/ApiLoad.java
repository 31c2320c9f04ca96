package io.systole.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/// Load test for the HTTP API: `ApiLoad URL SECONDS`. 100 clients listen to the events and read the state every second, 20
/// request a plan every second, and meanwhile the last host is drained and refilled in turn.
///
/// Prints the response times, the number of failures, whether all listeners received the same events, and the server's memory
/// use. The times of the first seconds are left out, because the JVM is still compiling.
///
/// Start the server with `systole dev --example office --speed 20 --serve`.
public final class ApiLoad {
    private static final int LISTENERS = 100;
    private static final int CLIENTS = 20;
    private static final Duration WARMING = Duration.ofSeconds(10);
    private static final Duration BETWEEN_READS = Duration.ofSeconds(1);
    private static final Duration BETWEEN_QUERIES = Duration.ofSeconds(1);
    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(10);
    private static final Pattern HOST =
            Pattern.compile("\"name\":\"([^\"]+)\",\"state\":\"active\"");
    private static final Pattern VM = Pattern.compile("\"id\":\"([^\"]+)\",\"kind\":\"vm\"");
    private static final Pattern MEMORY = Pattern.compile("(?m)^systole_memory_bytes (\\d+)$");

    private final String url;
    private final long begin = System.nanoTime() + WARMING.toNanos();
    private final long end;
    private final HttpClient client = HttpClient.newHttpClient();
    private final Queue<Long> reads = new ConcurrentLinkedQueue<>();
    private final Queue<Long> plans = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Queue<List<String>> received = new ConcurrentLinkedQueue<>();
    private final CountDownLatch listening = new CountDownLatch(LISTENERS);
    private final AtomicInteger changes = new AtomicInteger();

    private ApiLoad(String url, Duration time) {
        this.url = url;
        this.end = begin + time.toNanos();
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length != 2) {
            System.err.println("usage: ApiLoad URL SECONDS");
            System.exit(64);
        }
        var time = Duration.ofSeconds(Integer.parseInt(arguments[1]));
        System.exit(new ApiLoad(arguments[0], time).run() ? 0 : 1);
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private Thread start(Work work) {
        return Thread.ofVirtual()
                .start(() -> {
                    try {
                        work.run();
                    } catch (IOException | InterruptedException failure) {
                        failures.add(failure.toString());
                    }
                });
    }

    private void add(Queue<Long> times, long began) {
        if (began > begin) times.add(System.nanoTime() - began);
    }

    private boolean isOver() {
        return System.nanoTime() > end;
    }

    private boolean run() throws InterruptedException, IOException {
        String state = send("GET", "/v1/state", "");
        List<String> hosts = HOST.matcher(state).results().map(it -> it.group(1)).toList();
        List<String> vms = VM.matcher(state).results().map(it -> it.group(1)).toList();
        var threads = new ArrayList<Thread>();
        var listeners = new ArrayList<Thread>();
        for (int i = 0; i < LISTENERS; i++) listeners.add(start(this::listen));
        listening.await();
        send("POST", "/v1/plan", "{}");
        for (int i = 0; i < LISTENERS; i++) threads.add(start(this::read));
        for (int i = 0; i < CLIENTS; i++) {
            int number = i;
            threads.add(start(() -> requestPlans(hosts, vms, number)));
        }
        threads.add(start(() -> drainAndRefill(hosts.getLast())));
        threads.add(start(this::watchMemory));
        for (Thread thread : threads) thread.join();
        // All listeners have to receive this last change.
        String last = "load-" + System.nanoTime();
        send(
                "POST",
                "/v1/drains",
                "{\"hosts\":[\"%s\"],\"reason\":\"%s\",\"acceptOutages\":true}"
                        .formatted(hosts.getFirst(), last));
        for (Thread thread : listeners) thread.join(Duration.ofSeconds(30));
        return report();
    }

    // ---- The clients.

    private String send(String method, String path, String json)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .timeout(Duration.ofMinutes(1))
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(json))
                        .build();
        var response = client.send(request, BodyHandlers.ofString());
        if (response.statusCode() >= 400)
            failures.add(
                    "%d to %s %s: %s"
                            .formatted(response.statusCode(), method, path, response.body()));
        return response.body();
    }

    private void read() throws IOException, InterruptedException {
        while (!isOver()) {
            long began = System.nanoTime();
            send("GET", "/v1/state", "");
            add(reads, began);
            Thread.sleep(BETWEEN_READS);
        }
    }

    /// Requests plans, varied so that nearly every query is a new one.
    private void requestPlans(List<String> hosts, List<String> vms, int number)
            throws IOException, InterruptedException {
        for (int i = number; !isOver(); i += CLIENTS) {
            String host = hosts.get(i % hosts.size());
            String vm = vms.get(i % vms.size());
            String query =
                    "{\"%s\":[\"%s\"],\"failMigrations\":[\"%s\"]}"
                            .formatted(i % 2 == 0 ? "drain" : "lose", host, vm);
            long began = System.nanoTime();
            send("POST", "/v1/plan", query);
            add(plans, began);
            Thread.sleep(BETWEEN_QUERIES);
        }
    }

    private void drainAndRefill(String host) throws IOException, InterruptedException {
        while (!isOver()) {
            send(
                    "POST",
                    "/v1/drains",
                    "{\"hosts\":[\"%s\"],\"acceptOutages\":true}".formatted(host));
            changes.incrementAndGet();
            Thread.sleep(BETWEEN_CHANGES);
            send("DELETE", "/v1/drains/" + host, "");
            Thread.sleep(BETWEEN_CHANGES);
        }
    }

    private void watchMemory() throws IOException, InterruptedException {
        long lowest = Long.MAX_VALUE;
        long printed = System.nanoTime();
        while (!isOver()) {
            var memory = MEMORY.matcher(send("GET", "/metrics", ""));
            if (memory.find()) lowest = Math.min(lowest, Long.parseLong(memory.group(1)));
            if (System.nanoTime() - printed > Duration.ofSeconds(30).toNanos()) {
                System.out.printf("memory of the server: %d MB%n", lowest >> 20);
                lowest = Long.MAX_VALUE;
                printed = System.nanoTime();
            }
            Thread.sleep(Duration.ofMillis(250));
        }
    }

    /// Collects all events up to the last change. Events from before all clients were listening are not compared.
    private void listen() throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + "/v1/events")).build();
        var response = client.send(request, BodyHandlers.ofInputStream());
        var events = new ArrayList<String>();
        try (var in =
                new BufferedReader(
                        new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
            in.readLine();
            listening.countDown();
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (!line.startsWith("data: ")) continue;
                events.add(Integer.toHexString(line.hashCode()));
                if (line.contains("\"reason\":\"load-")) break;
            }
        }
        received.add(events);
    }

    // ---- The result.

    private boolean report() {
        int shortest = received.stream().mapToInt(List::size).min().orElse(0);
        long different =
                received.stream()
                        .map(events -> events.subList(events.size() - shortest + 1, events.size()))
                        .distinct()
                        .count();
        boolean isComplete = received.size() == LISTENERS && different == 1;
        System.out.printf("reads: %s%n", percentiles(reads));
        System.out.printf("plans: %s%n", percentiles(plans));
        System.out.printf("drains: %d, events: %d%n", changes.get(), shortest);
        System.out.printf("all %d listeners heard the same: %s%n", received.size(), isComplete);
        System.out.printf("failures: %d%n", failures.size());
        failures.stream().distinct().limit(5).forEach(System.out::println);
        return isComplete && failures.isEmpty();
    }

    private static String percentiles(Queue<Long> nanos) {
        long[] sorted = nanos.stream().mapToLong(Long::longValue).sorted().toArray();
        if (sorted.length == 0) return "none";
        return "%d, half within %.1f ms, 99%% within %.1f ms, all within %.1f ms"
                .formatted(
                        sorted.length,
                        sorted[sorted.length / 2] / 1e6,
                        sorted[(int) (sorted.length * 0.99)] / 1e6,
                        sorted[sorted.length - 1] / 1e6);
    }
}
