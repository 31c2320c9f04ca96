package io.systole.operator.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.ParseResult;
import io.systole.host.check.ServiceProber;
import io.systole.host.files.FileErrors;
import io.systole.host.helper.HelperService;
import io.systole.host.helper.StateCommands;
import io.systole.host.service.CheckGuestCommand;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// The entry point of the root helper, the program `helper`. It runs privileged operations for `systoled`, libvirt's hook and the
/// `systole` commands. *State files* are a guest's TPM state and UEFI variables.
///
/// | arguments | what it does |
/// |---|---|
/// | `serve` | answers `systoled` on the socket that systemd passes as the standard input |
/// | `check ACTION [ARGUMENT]` | checks the service of a VM, for the script `check-guest` |
/// | `hook EVENT` | restores or saves the state files of the domain on the standard input |
/// | `save-state` | copies the state files for the definition on the standard input |
/// | `reset-state tpm\|nvram` | gives up that saved state of the definition on the standard input |
/// | `try-directory DIR` | checks that state files can be saved there, and prints who owns them |
/// | `try-hook`, `install-hook` | tries or installs libvirt's hook |
/// | `domain-name FILE` | prints the name by which the agents know the domain of a definition |
public final class HelperMain {
    private static final int USAGE = 64;

    private HelperMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        try {
            String command = arguments.length > 0 ? arguments[0] : "";
            String argument = arguments.length > 1 ? arguments[1] : "";
            switch (command) {
                case "serve" -> serve();
                case "check" ->
                        System.exit(
                                new CheckGuestCommand(
                                                Programs.ofThisHost(),
                                                ServiceProber.ofThisHost(),
                                                System.getenv(),
                                                System.out::println)
                                        .run(argument, arguments.length > 2 ? arguments[2] : "0"));
                case "hook" -> {
                    if (argument.equals("prepare")) state().prepare(input());
                    if (argument.equals("release")) state().release(input(), System.err::println);
                }
                case "save-state" -> state().save(input());
                case "reset-state" -> state().reset(input(), argument);
                case "try-directory" ->
                        System.out.println(
                                state().tryDirectory(Path.of(argument).toAbsolutePath()));
                case "try-hook" -> state().tryHook();
                case "install-hook" -> state().installHook();
                case "domain-name" ->
                        System.out.println(
                                Definition.domainName(
                                        new String(Files.readAllBytes(Path.of(argument)), UTF_8)));
                default -> {
                    System.err.println(
                            "usage: helper serve | check ACTION [ARGUMENT] | hook EVENT | save-state | reset-state tpm|nvram | try-directory DIR | try-hook | install-hook | domain-name FILE");
                    System.exit(USAGE);
                }
            }
        } catch (IOException | UncheckedIOException failure) {
            System.err.println(FileErrors.describe(failure));
            System.exit(1);
        }
    }

    private static void serve() throws IOException {
        if (!(System.inheritedChannel() instanceof ServerSocketChannel socket))
            throw new IOException("Only systole-helper.socket can start this.");
        new HelperServer(socket, HelperService.ofThisHost(installation())).run();
    }

    private static StateCommands state() {
        return new StateCommands(Programs.ofThisHost(), Path.of("/"), installation());
    }

    private static Path installation() {
        return Path.of(System.getProperty("systole.installation", "/usr/lib/systole"));
    }

    private static Definition input() throws IOException {
        return switch (Definition.ofGuest(new String(System.in.readAllBytes(), UTF_8))) {
            case Definition it -> it;
            case ParseResult.Invalid it -> throw new IOException(it.in("the domain's XML"));
        };
    }
}
