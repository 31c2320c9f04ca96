package io.systole.control.cluster.workflow;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// How the service in a VM is tested: the parsed SPEC of `systole check`.
public sealed interface ServiceCheck {
    String FORMS =
            "mysql://[USER@]HOST[:PORT], postgresql://[USER@]HOST[:PORT], tcp://HOST:PORT, http://…, https://…, command:NAME, agent or agent:/PATH";

    /// How long one attempt may take.
    Duration LIMIT = Duration.ofSeconds(10);

    /// A check that connects to a server.
    sealed interface Connection extends ServiceCheck {
        /// Returns a name or an address. One of IPv6 is in brackets.
        String host();

        int port();
    }

    record Tcp(String host, int port) implements Connection {}

    record Http(String host, int port, String url) implements Connection {}

    /// @param user an account without a password, which must be able to run a query
    record MySql(String host, int port, Optional<String> user) implements Connection {
        static final int PORT = 3306;
    }

    record PostgreSql(String host, int port, Optional<String> user) implements Connection {
        static final int PORT = 5432;
    }

    /// A program of the hosts that answers as the Monitoring Plugins do.
    record Command(String name) implements ServiceCheck {
        public static final String DIRECTORY = "/etc/systole/checks";
        public static final String NAME = "\\w[\\w.-]{0,99}";
    }

    /// @param program what QEMU's guest agent runs in the guest; without one the agent only has to answer
    record Agent(Optional<String> program) implements ServiceCheck {}

    /// @param message sentences for the operator
    record Invalid(String message) implements ServiceCheck {}

    static ServiceCheck parse(String spec) {
        String path = "[\\p{Graph}&&[^'\"\\\\]]*";
        if (spec.matches("https?://[^/]*@.*"))
            return new Invalid(
                    "A check can't have a user or a password: all who may read the configuration would see it.");
        if (spec.matches("(?!https?:)\\w+://(.*:.*@|.*password=).*"))
            return new Invalid(
                    "A check can't have a password: all who may read the configuration would see it. It needs none.");
        if (spec.equals("agent")) return new Agent(Optional.empty());
        if (spec.matches("agent:/" + path + "\\w"))
            return new Agent(Optional.of(spec.substring("agent:".length())));
        if (spec.matches("command:" + Command.NAME))
            return new Command(spec.substring("command:".length()));
        var unknown =
                new Invalid(
                        "'%s' is no check. Give %s, without spaces or quotes."
                                .formatted(spec, FORMS));
        Matcher url =
                Pattern.compile(
                                "(\\w+)://(?:([\\w.-]{1,63})@)?(\\w[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?([/?]"
                                        + path
                                        + ")?")
                        .matcher(spec);
        if (!url.matches() || (url.group(5) != null && !spec.startsWith("http"))) return unknown;
        Optional<String> user = Optional.ofNullable(url.group(2));
        String host = url.group(3);
        Optional<Integer> port = Optional.ofNullable(url.group(4)).map(Integer::valueOf);
        if (port.isPresent() && (port.get() < 1 || port.get() > 65_535))
            return new Invalid(
                    "There is no port %d. Give one from 1 to 65535.".formatted(port.get()));
        return switch (url.group(1)) {
            case "tcp" -> port.isPresent() && user.isEmpty() ? new Tcp(host, port.get()) : unknown;
            case "http" -> new Http(host, port.orElse(80), spec);
            case "https" -> new Http(host, port.orElse(443), spec);
            case "mysql" -> new MySql(host, port.orElse(MySql.PORT), user);
            case "postgresql" -> new PostgreSql(host, port.orElse(PostgreSql.PORT), user);
            default -> unknown;
        };
    }

    /// Returns the SPEC for messages: without the query of a URL, which may hold a token.
    static String name(String spec) {
        return spec.split("\\?", 2)[0];
    }

    /// Whether other hosts than the VM's can run it.
    default boolean allowsWitness() {
        return this instanceof Connection || this instanceof Command;
    }

    /// Whether MySQL would block a host that repeats it, for a hundred unfinished handshakes.
    default boolean getsHostBlocked() {
        return this instanceof Tcp it && it.port() == MySql.PORT;
    }

    /// Returns the SPEC that asks the database behind a port. A guest's kernel accepts connections even for a frozen server.
    default Optional<String> betterSpec() {
        return switch (this) {
            case Tcp it when it.port() == MySql.PORT -> Optional.of("mysql://" + it.host());
            case Tcp it when it.port() == PostgreSql.PORT ->
                    Optional.of("postgresql://" + it.host());
            default -> Optional.empty();
        };
    }
}
