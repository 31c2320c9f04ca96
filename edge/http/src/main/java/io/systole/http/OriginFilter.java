package io.systole.http;

import io.javalin.http.Context;
import io.systole.http.api.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Refuses requests that another web site sends through the user's browser: cross-site request forgery and DNS rebinding.
final class OriginFilter {
    /// The methods that change nothing, and so are allowed from any origin.
    private static final Set<String> HARMLESS = Set.of("GET", "HEAD");

    /// Matches the names of the loopback interface, with or without a port.
    private static final Pattern THIS_COMPUTER =
            Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    private OriginFilter() {}

    static void check(Context context) {
        String host = Optional.ofNullable(context.header("Host")).orElse("");
        // Nobody signs in on the loopback port, so a foreign name that leads there is an attack.
        boolean isLoopback =
                Connectors.kind(CallerIdentifier.connection(context).getConnector())
                        == Connectors.Kind.LOOPBACK;
        if (isLoopback && !THIS_COMPUTER.matcher(host).matches())
            throw Refusal.of(421, "Wrong name", "This server is called localhost.");
        if (HARMLESS.contains(context.method().name())) return;
        String origin = Optional.ofNullable(context.header("Origin")).orElse("");
        // Browsers send Origin with each change. Clients without it, such as curl, are no risk
        // here.
        if (!origin.isEmpty() && !origin.replaceFirst("^https?://", "").equals(host))
            throw Refusal.of(
                    403,
                    "Cross-origin request",
                    "A page from %s may change nothing here.".formatted(origin));
    }
}
