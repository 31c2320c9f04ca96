package io.systole.host.check;

import io.systole.control.cluster.report.CheckResult;
import io.systole.control.cluster.workflow.ServiceCheck;
import io.systole.pacemaker.tools.HostSlowness;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Makes attempts of service checks, each in a thread of its own and within a time limit, so that no server delays another check.
/// Thread-safe.
public final class ServiceProber {
    /// This host has no socket, no route or no permission, so nothing was sent.
    private static final class LocalFailure extends IOException {
        LocalFailure(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    private static final CheckResult DELAYS_LOGINS =
            CheckResult.degraded(
                    "it greets, but delays the login, so it is asked less often. Check it with an account, as mysql://USER@HOST");

    private final LoginBackoff backoff = new LoginBackoff();
    private final CheckPrograms programs;
    private final Supplier<HostSlowness> slowness;

    /// A name server that does not answer would hold the few threads that carry all virtual ones.
    private final ExecutorService resolvers =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("resolver").factory());

    private final Map<String, CompletableFuture<InetAddress[]>> resolving =
            new ConcurrentHashMap<>();

    public ServiceProber(CheckPrograms programs, Supplier<HostSlowness> slowness) {
        this.programs = programs;
        this.slowness = slowness;
    }

    public static ServiceProber ofThisHost() {
        return new ServiceProber(CheckPrograms.ofThisHost(), HostSlowness::now);
    }

    /// Begins an attempt.
    ///
    /// @param agent makes that of a check by the guest agent
    public CompletableFuture<CheckResult> attempt(
            String spec, Duration limit, Function<ServiceCheck.Agent, CheckResult> agent) {
        var result = new CompletableFuture<CheckResult>();
        Thread worker =
                Thread.startVirtualThread(() -> {
                    try {
                        result.complete(
                                switch (ServiceCheck.parse(spec)) {
                                    case ServiceCheck.Connection it ->
                                            named(spec, connect(it, limit));
                                    case ServiceCheck.Command it ->
                                            named(spec, programs.run(it.name()));
                                    case ServiceCheck.Agent it -> agent.apply(it);
                                    case ServiceCheck.Invalid _ ->
                                            CheckResult.notChecked("the check is not valid");
                                });
                    } catch (InterruptedException | RuntimeException failure) {
                        result.complete(named(spec, CheckResult.notChecked(failure.toString())));
                    }
                });
        return result.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(_ -> {
                    // That closes the socket on which a virtual thread waits.
                    worker.interrupt();
                    return named(spec, late("no answer in %d s".formatted(limit.toSeconds())));
                });
    }

    private CheckResult late(String text) {
        HostSlowness now = slowness.get();
        return now.isOverloaded()
                ? CheckResult.notChecked(now.explain(text))
                : CheckResult.failed(text);
    }

    private static CheckResult named(String spec, CheckResult result) {
        return result.hasPassed()
                ? result
                : new CheckResult(
                        result.outcome(), ServiceCheck.name(spec) + ": " + result.output());
    }

    private CheckResult connect(ServiceCheck.Connection server, Duration limit)
            throws InterruptedException {
        if (backoff.isPaused(server, Instant.now())) return DELAYS_LOGINS;
        InetAddress[] addresses;
        try {
            addresses = resolve(server.host()).get(limit.toMillis() / 2, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException unknown) {
            return CheckResult.notChecked("the name does not resolve");
        }
        try (Socket socket = open(addresses, server.port(), limit)) {
            return switch (server) {
                case ServiceCheck.Tcp _ -> CheckResult.PASSED;
                case ServiceCheck.Http it -> HttpProbe.run(socket, it);
                case ServiceCheck.MySql it -> logIn(socket, it, limit.dividedBy(2));
                case ServiceCheck.PostgreSql it -> PostgreSqlProbe.run(socket, it.user());
            };
        } catch (EOFException closed) {
            return CheckResult.failed("the server has closed the connection");
        } catch (LocalFailure failure) {
            return CheckResult.notChecked(String.valueOf(failure.getMessage()));
        } catch (ConnectException refused) {
            return CheckResult.failed("Connection refused");
        } catch (NoRouteToHostException silent) {
            return CheckResult.failed("No route to host");
        } catch (IOException failure) {
            return CheckResult.failed(
                    Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        }
    }

    private CheckResult logIn(Socket socket, ServiceCheck.MySql server, Duration patience)
            throws IOException {
        try {
            CheckResult result = new MySqlProbe(socket).run(server.user(), patience);
            backoff.answered(server);
            return result;
        } catch (SocketTimeoutException late) {
            backoff.delayed(server, Instant.now());
            return DELAYS_LOGINS;
        }
    }

    private CompletableFuture<InetAddress[]> resolve(String host) {
        var own = new CompletableFuture<InetAddress[]>();
        var running = resolving.putIfAbsent(host, own);
        if (running != null) return running;
        Runnable lookUp =
                () -> {
                    try {
                        own.complete(InetAddress.getAllByName(host));
                    } catch (UnknownHostException unknown) {
                        own.completeExceptionally(unknown);
                    } finally {
                        resolving.remove(host);
                    }
                };
        if (host.startsWith("[") || host.chars().allMatch(it -> it == '.' || Character.isDigit(it)))
            lookUp.run();
        else resolvers.execute(lookUp);
        return own;
    }

    /// Tries the addresses in turn. A failure is that of the first that this host could try.
    private static Socket open(InetAddress[] addresses, int port, Duration limit)
            throws IOException {
        var failures = new ArrayList<IOException>();
        for (int i = 0; i < addresses.length; i++) {
            var socket = new Socket(java.net.Proxy.NO_PROXY);
            try {
                socket.connect(
                        new InetSocketAddress(addresses[i], port),
                        i == addresses.length - 1 ? 0 : (int) limit.toMillis() / addresses.length);
                return socket;
            } catch (IOException failure) {
                socket.close();
                failures.add(failure);
            }
        }
        throw failures.stream()
                .filter(it ->
                        it instanceof ConnectException
                                || it instanceof NoRouteToHostException
                                || it instanceof SocketTimeoutException)
                .findFirst()
                .orElseGet(() -> new LocalFailure(failures.getFirst()));
    }
}
