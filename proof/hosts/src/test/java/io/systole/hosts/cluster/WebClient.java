package io.systole.hosts.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A client outside the hosts. Each second it asks some guests, by HTTP, for the id of their boot.
public final class WebClient {
    private static final String PROGRAM =
            """
            import http.client, os, sys, threading, time
            def ask(address):
                while True:
                    try:
                        server = http.client.HTTPConnection(address, timeout=int(sys.argv[1]))
                        server.request("GET", "/")
                        boot = server.getresponse().read()
                        if boot.endswith(b"\\n"): os.write(1, b"%s %s" % (address.encode(), boot))
                    except (OSError, http.client.HTTPException):
                        pass
                    time.sleep(1)
            for address in sys.argv[2:]: threading.Thread(target=ask, args=[address]).start()
            """;

    private final Map<String, Instant> answeredAt = new HashMap<>();
    private final Map<String, List<String>> boots = new HashMap<>();
    private final Map<String, Duration> longestSilences = new HashMap<>();

    /// @param process a run of [#command]
    public WebClient(Process process) {
        Thread.ofPlatform()
                .daemon()
                .start(() -> process.inputReader().lines().forEach(this::answered));
    }

    /// @param timeout of one request
    public static String[] command(Duration timeout, List<String> addresses) {
        var words =
                new ArrayList<>(
                        List.of("python3", "-c", PROGRAM, Long.toString(timeout.toSeconds())));
        words.addAll(addresses);
        return words.toArray(String[]::new);
    }

    private synchronized void answered(String line) {
        String[] words = line.split(" ", 2);
        String address = words[0];
        List<String> seen = boots.computeIfAbsent(address, _ -> new ArrayList<>());
        if (seen.isEmpty() || !seen.getLast().equals(words[1])) seen.add(words[1]);
        Instant now = Instant.now();
        Duration silence = Duration.between(answeredAt.getOrDefault(address, now), now);
        longestSilences.merge(address, silence, (a, b) -> a.compareTo(b) > 0 ? a : b);
        answeredAt.put(address, now);
    }

    public synchronized boolean hasAnsweredSince(String address, Instant time) {
        return answeredAt.getOrDefault(address, time).isAfter(time);
    }

    /// Returns the boots that have answered, in their order. One that answers again after another is listed again.
    public synchronized List<String> boots(String address) {
        return List.copyOf(boots.getOrDefault(address, List.of()));
    }

    /// Returns the longest time between two answers since the last call.
    public synchronized Duration takeLongestSilence(String address) {
        Duration longest = longestSilences.getOrDefault(address, Duration.ZERO);
        longestSilences.remove(address);
        return longest;
    }
}
