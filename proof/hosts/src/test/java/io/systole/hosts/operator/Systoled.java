package io.systole.hosts.operator;

import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.operator.helper.HelperMain;
import io.systole.operator.signin.PasswordCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The operator's daemon on a host, as the user it has in the package. It is started again whenever it ends, as by systemd.
public final class Systoled implements AutoCloseable {
    private static final String PASSWORD_CHECK = "/run/systole-check-password.sock";
    private static final String HELPER = "/run/systole-helper.sock";
    private static final String LOG = "/var/log/systoled.log";

    private final Host host;
    private final HostJava java;
    private final Process restarting;

    private Systoled(Host host, HostJava java) {
        this.host = host;
        this.java = java;
        // In a session of its own it gets a fair share of a busy machine, as a service does.
        String asInThePackage =
                "setsid setpriv --reuid hacluster --regid haclient --init-groups --no-new-privs --bounding-set -all";
        this.restarting =
                host.start(
                        "bash",
                        "-c",
                        "umask 0027; while :; do %1$s %2$s >%3$s 2>&1 </dev/null; rm %3$s; sleep 0.2; done"
                                .formatted(
                                        asInThePackage,
                                        command(io.systole.operator.Main.class),
                                        LOG));
    }

    /// The other hosts can reach it.
    public static Systoled on(Host host) {
        host.run(
                """
                install -d -o hacluster -g haclient -m 0750 /var/lib/systole
                install -d -o hacluster -g haclient /run/systole
                mkdir -p /etc/systole
                echo 'listen = "0.0.0.0:7410"' >/etc/systole/systoled.toml
                printf '@include common-auth\n@include common-account\n' >/etc/pam.d/systole
                """);
        HostJava java = HostJava.on(host);
        serve(host, PASSWORD_CHECK, java.program(PasswordCheck.class));
        installHelper(host, java);
        // It ends when it is not used.
        host.start(
                "bash",
                "-c",
                "while :; do rm -f %1$s; (until chown hacluster %1$s; do sleep 0.05; done) & systemd-socket-activate --inetd --listen=%1$s /usr/lib/systole/helper serve; done 2>>/var/log/systole-helper.log"
                        .formatted(HELPER));
        until(HELPER + " is there", () -> host.attempt("chown hacluster " + HELPER).succeeded());
        return new Systoled(host, java);
    }

    /// The root helper with its hook, where the package has them.
    private static void installHelper(Host host, HostJava java) {
        host.run("mkdir -p /usr/lib/systole");
        host.receive(
                Path.of(
                        System.getProperty("systole.home"),
                        "app/packages/src/main/systole/libvirt-hook"),
                "/usr/lib/systole/libvirt-hook");
        host.write(
                "/usr/lib/systole/helper",
                "#!/bin/sh\nexec %s \"$@\"\n"
                        .formatted(String.join(" ", java.program(HelperMain.class))));
        host.run("chmod +x /usr/lib/systole/helper");
    }

    /// A command line that sends a request to the root helper, as `systoled` does.
    public static String asking(String request) {
        return "python3 -IS -c 'import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect(sys.argv[1]); s.sendall(sys.argv[2].encode() + bytes([10])); print(s.makefile().read())' %s \"%s\""
                .formatted(HELPER, request);
    }

    /// As a socket of the package, but without systemd as process 1.
    private static void serve(Host host, String socket, List<String> program) {
        var command = new ArrayList<>(List.of("systemd-socket-activate", "--accept", "--inetd"));
        command.add("--listen=" + socket);
        command.addAll(program);
        host.start(command.toArray(String[]::new));
        until(socket + " is there", () -> host.attempt("chown hacluster " + socket).succeeded());
    }

    public void kill() {
        signal("KILL");
    }

    public void signal(String name) {
        host.attempt("pkill -%s -f '^[^ ]*/java .*io.systole.operator.Main'".formatted(name));
    }

    /// What the command line answers on this host.
    public String systole(String arguments) {
        return attempt(arguments).expectSuccess();
    }

    /// The same for a command that may fail.
    public Command attempt(String arguments) {
        return host.attempt(command(io.systole.cli.Main.class) + " " + arguments);
    }

    /// The same for another user than root. A command that hangs ends with 124.
    public Command systoleAs(String user, String arguments) {
        return host.attempt(
                "timeout 120 setpriv --reuid %1$s --regid %1$s --init-groups %2$s %3$s"
                        .formatted(user, command(io.systole.cli.Main.class), arguments));
    }

    private String command(Class<?> program) {
        return String.join(" ", java.program(program));
    }

    /// Whether it follows the cluster.
    public boolean isConnected() {
        return host.attempt("grep ^Connected " + LOG).succeeded();
    }

    @Override
    public void close() {
        restarting.destroy();
        kill();
    }
}
