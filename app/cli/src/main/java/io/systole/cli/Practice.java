package io.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.live.ConnectionPractice;
import java.io.ByteArrayInputStream;

/// Runs the everyday commands on the example `office`, whose file is the argument: from this run the Java machine learns what
/// they need at their start. A cluster of this host is left alone.
public final class Practice {
    private static final String TYPED =
            """
            status
            status -o json
            why db
            why kvm1
            why-not db kvm1
            drain kvm1 --plan
            """;

    private Practice() {}

    public static void main(String[] arguments) throws InterruptedException {
        Main.run("help");
        Main.run("simulate", arguments[0], "--standby", "kvm1");
        System.setIn(new ByteArrayInputStream(TYPED.getBytes(UTF_8)));
        Main.run("dev", "--example", "office", "--interactive", "--plain");
        ConnectionPractice.run();
    }
}
