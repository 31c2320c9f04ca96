package io.systole.cli.vm;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cli.command.Failure;
import io.systole.control.definition.Definition;
import io.systole.control.definition.Definition.Kind;
import io.systole.control.definition.DomainHosts.Call;
import io.systole.control.definition.DomainHosts.Reply;
import io.systole.control.definition.DomainHosts.Verb;
import io.systole.control.definition.ParseResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads and validates VM definitions (domain XML or xl configuration). Each problem is a [Failure] that names the file.
final class DefinitionLoader {
    /// The size limit in bytes, in case somebody names a disk image by mistake.
    private static final int MAX_LENGTH = 1 << 20;

    private DefinitionLoader() {}

    static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_LENGTH);
            if (bytes.length == MAX_LENGTH) throw invalid(file + " is too large for a definition.");
            // Some editors begin a file with a byte order mark.
            return new String(bytes, UTF_8).replaceFirst("^\uFEFF", "");
        } catch (NoSuchFileException missing) {
            throw new Failure(Failure.NO_INPUT, "There is no file %s.".formatted(file));
        } catch (IOException unreadable) {
            throw new Failure(
                    Failure.NO_INPUT,
                    "%s can't be read: %s".formatted(file, unreadable.getMessage()));
        }
    }

    static Definition parse(Kind kind, String text, String origin) {
        return switch (Definition.parse(kind, text)) {
            case Definition it -> it;
            case ParseResult.Invalid it -> throw invalid(it.in(origin));
        };
    }

    /// Parses a definition that a person has written, and validates it against libvirt's schema if this host has the validator.
    static Definition validate(TargetHosts hosts, Kind kind, String text, String origin) {
        Definition definition = parse(kind, text, origin);
        if (!kind.verbs().contains(Verb.VALIDATE)) return definition;
        Reply reply = hosts.attempt(hosts.here, new Call(Verb.VALIDATE, origin, text));
        if (reply.isError()) throw invalid(reply.text().strip().replace("domain.xml", origin));
        return definition;
    }

    static Failure invalid(String problem) {
        return new Failure(Failure.CONFIGURATION, problem + "\nNothing has been changed.");
    }

    /// Parses the XML that libvirt reports for a domain.
    static Definition ofGuest(String text, String domain) {
        return switch (Definition.ofGuest(text)) {
            case Definition it -> it;
            case ParseResult.Invalid it -> throw invalid(it.in("the running " + domain));
        };
    }

    /// Returns warnings about obstacles to migration, and about requirements that are not checked.
    static List<String> warnings(String vm, Definition definition) {
        return Stream.concat(
                        definition.obstacles().stream()
                                .map(it -> "Warning: %s %s.".formatted(vm, it.describe())),
                        definition.unchecked().stream()
                                .map(it ->
                                        "Not checked for %s: %s. Make sure that each host provides it."
                                                .formatted(vm, it)))
                .toList();
    }
}
