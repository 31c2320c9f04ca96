package io.systole.host.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.control.cluster.report.CheckResult;
import io.systole.pacemaker.tools.HostSlowness;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The checks against Debian's servers of MariaDB and PostgreSQL, each on a free port of this machine.
class DatabaseServersIT {
    private static final Path POSTGRESQL =
            Path.of("/var/cache/systole-tests/database/postgresql/usr/lib/postgresql");
    private final ServiceProber prober =
            new ServiceProber(CheckPrograms.ofThisHost(), () -> new HostSlowness(1));
    private final List<Process> processes = new ArrayList<>();
    @TempDir private Path directory;

    private Process start(String line) throws IOException {
        Process process =
                new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin; " + line)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(directory.resolve("log").toFile()))
                        .start();
        processes.add(process);
        return process;
    }

    private void run(String line) throws Exception {
        assertEquals(
                0, start(line).waitFor(), line + "\n" + Files.readString(directory.resolve("log")));
    }

    @AfterEach
    void end() throws InterruptedException {
        for (Process it : processes) {
            var children = it.descendants().toList();
            it.destroyForcibly().waitFor();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static int freePort() throws IOException {
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return free.getLocalPort();
        }
    }

    private CheckResult check(String spec) {
        return prober.attempt(spec, Duration.ofSeconds(30), _ -> CheckResult.PASSED).join();
    }

    private void await(String spec, CheckResult.Outcome outcome, String words) throws Exception {
        CheckResult result = check(spec);
        for (int i = 0;
                i < 600 && !(result.outcome() == outcome && result.output().contains(words));
                i++) {
            Thread.sleep(100);
            result = check(spec);
        }
        assertTrue(
                result.outcome() == outcome && result.output().contains(words),
                result + "\n" + Files.readString(directory.resolve("log")));
    }

    private void failsWhileFrozen(Process server, String spec, int port) throws Exception {
        run("kill -STOP " + server.pid());
        assertEquals(
                CheckResult.PASSED,
                check("tcp://127.0.0.1:" + port),
                "the kernel still accepts connections");
        assertTrue(
                prober.attempt(spec, Duration.ofSeconds(1), _ -> CheckResult.PASSED)
                        .join()
                        .hasFailed());
        run("kill -CONT " + server.pid());
        await(spec, CheckResult.Outcome.PASSED, "");
    }

    @Test
    void mariaDb() throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/sbin/mariadbd"))
                        && Files.exists(Path.of("/usr/bin/mariadb")),
                "MariaDB is missing: apt install mariadb-server-core mariadb-client-core");
        int port = freePort();
        String options =
                "--no-defaults --user=$(id -un) --datadir=$PWD/data --innodb-log-file-size=4M";
        String sql = "mariadb --no-defaults --socket=$PWD/socket -u root -e ";
        run(
                "mariadb-install-db %s --skip-test-db --force --auth-root-authentication-method=normal"
                        .formatted(options));
        Process server =
                start(
                        "exec mariadbd %s --socket=$PWD/socket --bind-address=127.0.0.1 --port=%d --max-connections=10"
                                .formatted(options, port));
        String plain = "mysql://127.0.0.1:" + port;
        String withUser = "mysql://probe@127.0.0.1:" + port;
        await(plain, CheckResult.Outcome.PASSED, "");
        await(withUser, CheckResult.Outcome.NOT_CHECKED, "Access denied");
        run(sql + "'CREATE USER probe'");
        assertEquals(CheckResult.PASSED, check(withUser));
        failsWhileFrozen(server, plain, port);
        for (int i = 0; i < 15; i++) start("exec " + sql + "'DO SLEEP(600)'");
        await(withUser, CheckResult.Outcome.DEGRADED, "Too many connections");
        server.destroyForcibly().waitFor();
        await(plain, CheckResult.Outcome.FAILED, "Connection refused");
    }

    @Test
    void postgreSql() throws Exception {
        assumeTrue(
                Files.exists(POSTGRESQL),
                "PostgreSQL is missing: run proof/hosts/make-database-guest as root");
        int port = freePort();
        // It refuses to run as root.
        String bin =
                (System.getProperty("user.name").equals("root")
                                ? "chown nobody .; exec setpriv --reuid nobody --regid nogroup --clear-groups "
                                : "exec ")
                        + POSTGRESQL
                        + "/*/bin/";
        String command =
                bin
                        + "postgres -D data -k $PWD -h 127.0.0.1 -c max_connections=4 -c shared_memory_type=mmap -c dynamic_shared_memory_type=mmap -p "
                        + port;
        run(bin + "initdb --no-sync --locale=C --username=trusted data");
        Files.writeString(
                directory.resolve("data/pg_hba.conf"),
                "host all trusted,unknown 127.0.0.1/32 trust\nhost all systole 127.0.0.1/32 scram-sha-256\n");
        Process server = start(command);
        String plain = "postgresql://127.0.0.1:" + port;
        await(plain, CheckResult.Outcome.PASSED, "");
        for (String user : List.of("trusted", "unknown", "unlisted"))
            assertEquals(
                    CheckResult.PASSED,
                    check("postgresql://%s@127.0.0.1:%d".formatted(user, port)),
                    user);
        failsWhileFrozen(server, plain, port);
        server.destroy();
        server.waitFor();
        await(plain, CheckResult.Outcome.FAILED, "Connection refused");
        // It then stays in its recovery.
        Files.createFile(directory.resolve("data/standby.signal"));
        Process recovering = start(command + " -c hot_standby=off");
        await(plain, CheckResult.Outcome.DEGRADED, "57P03");
        recovering.destroy();
        recovering.waitFor();
    }
}
