package io.systole.hosts.operator;

import io.systole.cli.Main;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;

/// `systole`, as an administrator types it on a host.
public final class CommandLine {
    private final Host host;
    private final String systole;

    private CommandLine(Host host, String systole) {
        this.host = host;
        this.systole = systole;
    }

    public static CommandLine on(Host host) {
        return of(Main.class, host);
    }

    /// The same for another program of this build.
    public static CommandLine of(Class<?> program, Host host) {
        return new CommandLine(host, String.join(" ", HostJava.on(host).program(program)));
    }

    /// @param arguments what follows `systole`
    public Command type(String arguments) {
        return host.attempt(systole + " " + arguments);
    }

    /// The same for a command that opens an editor.
    ///
    /// @param editor a command without double quotes, to which the file is appended
    public Command typeWithEditor(String editor, String arguments) {
        return host.attempt("EDITOR=\"%s\" %s %s".formatted(editor, systole, arguments));
    }
}
