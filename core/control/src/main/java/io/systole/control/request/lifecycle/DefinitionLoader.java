package io.systole.control.request.lifecycle;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.Definition.Kind;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.control.guest.definition.ParseResult;
import java.util.List;
import java.util.stream.Stream;

/// Parses and validates VM definitions (domain XML or xl configuration). Each problem is a [VmFailure] that names the file.
final class DefinitionLoader {
    private DefinitionLoader() {}

    static Definition parse(Kind kind, String text, String origin) {
        return switch (Definition.parse(kind, text)) {
            case Definition it -> it;
            case ParseResult.Invalid it -> throw VmFailure.invalid(it.in(origin));
        };
    }

    /// Parses a definition that a person has written, and validates it against libvirt's schema if this host has the validator.
    static Definition validate(TargetHosts hosts, Kind kind, String text, String origin) {
        Definition definition = parse(kind, text, origin);
        if (!kind.verbs().contains(Verb.VALIDATE)) return definition;
        Reply reply = hosts.attempt(hosts.here, new Call(Verb.VALIDATE, origin, text));
        if (reply.isError())
            throw VmFailure.invalid(reply.text().strip().replace("domain.xml", origin));
        return definition;
    }

    /// Parses the XML that libvirt reports for a domain.
    static Definition ofGuest(String text, String domain) {
        return switch (Definition.ofGuest(text)) {
            case Definition it -> it;
            case ParseResult.Invalid it -> throw VmFailure.invalid(it.in("the running " + domain));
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
