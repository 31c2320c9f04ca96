package io.systole.operator.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.definition.Definition;
import io.systole.control.definition.ParseResult;
import io.systole.pacemaker.helper.HelperService;
import io.systole.pacemaker.helper.StateFiles;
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
/// | `hook EVENT` | restores or saves the state files of the domain on the standard input |
/// | `save-state` | makes the first copy of the state files for the definition on the standard input |
/// | `domain-name FILE` | prints the name by which the agents know the domain of a definition |
public final class HelperMain {
    private static final int USAGE = 64;

    private HelperMain() {}

    public static void main(String[] arguments) {
        try {
            String command = arguments.length > 0 ? arguments[0] : "";
            String argument = arguments.length > 1 ? arguments[1] : "";
            switch (command) {
                case "serve" -> serve();
                case "hook" -> hook(argument);
                case "save-state" -> StateFiles.begin(input(), Programs.ofThisHost());
                case "domain-name" ->
                        System.out.println(
                                Definition.domainName(
                                        new String(Files.readAllBytes(Path.of(argument)), UTF_8)));
                default -> {
                    System.err.println(
                            "usage: helper serve | hook EVENT | save-state | domain-name FILE");
                    System.exit(USAGE);
                }
            }
        } catch (IOException | UncheckedIOException failure) {
            System.err.println(HelperService.cause(failure));
            System.exit(1);
        }
    }

    private static void serve() throws IOException {
        if (!(System.inheritedChannel() instanceof ServerSocketChannel socket))
            throw new IOException("Only systole-helper.socket can start this.");
        new HelperServer(
                        socket,
                        HelperService.ofThisHost(
                                Path.of(
                                        System.getProperty(
                                                "systole.installation", "/usr/lib/systole"))))
                .run();
    }

    private static void hook(String event) throws IOException {
        Definition domain = input();
        try {
            StateFiles.onEvent(event, domain);
        } catch (IOException failure) {
            String consequence =
                    event.equals("prepare")
                            ? "restored, so it is not started here"
                            : "saved, so it may start with older ones";
            throw new IOException(
                    "The TPM state or UEFI variables of %s can't be %s (%s). Check that storage."
                            .formatted(domain.name(), consequence, HelperService.cause(failure)),
                    failure);
        }
    }

    private static Definition input() throws IOException {
        return switch (Definition.ofGuest(new String(System.in.readAllBytes(), UTF_8))) {
            case Definition it -> it;
            case ParseResult.Invalid it -> throw new IOException(it.in("the domain's XML"));
        };
    }
}
