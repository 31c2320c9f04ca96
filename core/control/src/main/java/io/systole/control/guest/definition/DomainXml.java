package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.guest.definition.ParseResult.Invalid;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Parses libvirt's domain XML into a [Definition].
final class DomainXml {
    private DomainXml() {}

    /// @param isForAgent whether the agent `VirtualDomain` will read the text. It finds the name by matching lines, not by
    ///     parsing XML, so the layout of `<name>` is checked, too
    static ParseResult parse(String text, boolean isForAgent) {
        return switch (XmlTreeReader.parse(new StringReader(text), "")) {
            case XmlTreeReader.Parsed.Broken(var problem) ->
                    new Invalid(problem.line(), problem.what());
            case XmlTreeReader.Parsed.Tree(var root) -> read(root, text, isForAgent);
        };
    }

    private static ParseResult read(Element domain, String text, boolean isForAgent) {
        Optional<Element> name = domain.child("name").filter(_ -> domain.is("domain"));
        if (name.isEmpty())
            return new Invalid(domain.line(), "a <domain> with a <name> is expected");
        List<String> seenByAgent =
                text.lines()
                        .map(String::strip)
                        .filter(it -> it.matches(".*<name>.*</name>"))
                        .toList();
        if (isForAgent && !seenByAgent.equals(List.of("<name>" + name.get().text() + "</name>")))
            return new Invalid(
                    name.get().line(),
                    "the agent VirtualDomain needs <name> on a line of its own, and no other line that ends with </name>");
        // Without <memory>, the domain stands in: it has no number, and supplies the error's line.
        Element memory = domain.child("memory").orElse(domain);
        OptionalLong bytes = bytes(memory);
        if (bytes.isEmpty())
            return new Invalid(memory.line(), "<memory> needs a number, and a unit such as MiB");
        String cpus = cpus(domain);
        if (!cpus.matches("\\d{1,6}"))
            return new Invalid(domain.child("vcpu").orElse(domain).line(), "<vcpu> needs a number");
        String uuid = uuid(domain.child("uuid").map(it -> it.text().strip()).orElse(""));
        var uses = new DomainUses(domain, name.get().text(), uuid);
        return new Definition(
                Definition.Kind.LIBVIRT,
                text,
                name.get().text(),
                uuid,
                Map.of("hypervisor", hypervisor(domain)),
                /* memory= */ bytes.getAsLong() >> 20,
                Integer.parseInt(cpus),
                uses.uses(),
                below(domain, "devices", "interface")
                        .flatMap(it -> GuestNetwork.ofInterface(it).stream())
                        .distinct()
                        .toList(),
                uses.obstacles(),
                uses.unchecked(),
                StateCopy.in(domain),
                /* isTpmKept= */ tpmBackends(domain)
                        .allMatch(it -> it.attribute("persistent_state", "").equals("yes")));
    }

    /// Returns the bytes in an element such as `<memory unit='GiB'>2</memory>`.
    static OptionalLong bytes(Element size) {
        String unit = size.attribute("unit", "KiB").toLowerCase(Locale.ROOT);
        if (!size.text().strip().matches("\\d{1,18}") || !unit.matches("b|bytes?|[kmgtpe](i?b)?"))
            return OptionalLong.empty();
        // In libvirt KB and MB are powers of 1000; K, KiB, M and MiB are powers of 1024.
        double factor =
                Math.pow(unit.matches(".b") ? 1000 : 1024, "bkmgtpe".indexOf(unit.charAt(0)));
        return OptionalLong.of((long) (Long.parseLong(size.text().strip()) * factor));
    }

    /// Returns the number of CPUs with which the guest starts, as written.
    static String cpus(Element domain) {
        return domain.child("vcpu")
                .map(it -> it.attribute("current", it.text()).strip())
                .orElse("1");
    }

    /// Normalizes a UUID to the form that libvirt writes, also in the path of the TPM state.
    private static String uuid(String written) {
        return written.toLowerCase(Locale.ROOT)
                .replaceFirst("^(\\w{8})(\\w{4})(\\w{4})(\\w{4})(\\w{12})$", "$1-$2-$3-$4-$5");
    }

    /// Returns whether the domain's hypervisor keeps TPM state and UEFI variables in files.
    static boolean mayHaveState(Element domain) {
        return GuestKind.ofLibvirt(hypervisor(domain)).needs(GuestCapability.KEPT_STATE);
    }

    /// Returns libvirt's URI for the domain's type. A domain of type `kvm`, or without a type, runs under QEMU.
    private static String hypervisor(Element domain) {
        String type = domain.attribute("type", "");
        return (type.matches("|kvm") ? "qemu" : type) + ":///system";
    }

    static Stream<Element> tpmBackends(Element domain) {
        return below(domain, "devices", "tpm")
                .flatMap(it -> it.children("backend"))
                .filter(it -> it.attribute("type", "").equals("emulator"));
    }

    static Stream<Element> below(Element domain, String section, String name) {
        return domain.children(section).flatMap(it -> it.children(name));
    }
}
