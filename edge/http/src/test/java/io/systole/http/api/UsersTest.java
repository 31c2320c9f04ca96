package io.systole.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class UsersTest {
    private static final int REQUESTS = 50;

    private final CompletableFuture<Boolean> answer = new CompletableFuture<>();
    private final AtomicInteger checked = new AtomicInteger();
    private final AtomicInteger signedIn = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();
    private final Users users =
            new Users(
                    (name, password) -> {
                        checked.incrementAndGet();
                        answer.join();
                        return Optional.of(new User(name, true))
                                .filter(_ -> password.startsWith("right"));
                    },
                    () -> Instant.EPOCH);

    private Optional<User> signIn(String password, String address) {
        String encoded = Base64.getEncoder().encodeToString(("anna:" + password).getBytes(UTF_8));
        return users.find(Optional.empty(), Optional.of("Basic " + encoded), address);
    }

    /// Lets all requests arrive before the first check of a password ends.
    private void atOnce(IntFunction<Optional<User>> request) throws InterruptedException {
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < REQUESTS; i++) {
            int number = i;
            Thread thread =
                    Thread.ofPlatform()
                            .start(() -> {
                                try {
                                    request.apply(number)
                                            .ifPresent(_ -> signedIn.incrementAndGet());
                                } catch (Refusal refusal) {
                                    if (refusal.problem().status() == 429)
                                        refused.incrementAndGet();
                                }
                            });
            while (thread.isAlive() && thread.getState() != Thread.State.WAITING) Thread.sleep(1);
            threads.add(thread);
        }
        answer.complete(true);
        for (Thread thread : threads) thread.join();
    }

    @Test
    void parallelRequestsTryNoMorePasswordsThanTheLimit() throws InterruptedException {
        atOnce(number -> signIn("wrong" + number, "address"));
        assertEquals(10, checked.get());
        assertEquals(REQUESTS - 10, refused.get());
    }

    @Test
    void onlyAFewChecksWait() throws InterruptedException {
        atOnce(number -> signIn("wrong" + number, "address" + number));
        assertEquals(20, checked.get());
        assertEquals(REQUESTS - 20, refused.get());
    }

    @Test
    void theParallelRequestsOfAScriptShareOneCheck() throws InterruptedException {
        atOnce(_ -> signIn("right", "address"));
        assertEquals(1, checked.get());
        assertEquals(REQUESTS, signedIn.get());
    }

    @Test
    void rightPasswordsAreNotCounted() {
        answer.complete(true);
        for (int i = 0; i < REQUESTS; i++) assertTrue(signIn("right" + i, "address").isPresent());
    }
}
