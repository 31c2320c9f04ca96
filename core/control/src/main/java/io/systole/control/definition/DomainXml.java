package io.systole.control.definition;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.definition.Definition.Disk;
import io.systole.control.definition.Parsed.Invalid;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads libvirt's domain XML.
final class DomainXml {
    private DomainXml() {}

    static Parsed parse(String text) {
        return switch (XmlTreeReader.parse(new StringReader(text), "")) {
            case XmlTreeReader.Parsed.Broken(var problem) ->
                    new Invalid(problem.line(), problem.what());
            case XmlTreeReader.Parsed.Tree(var root) -> read(root, text);
        };
    }

    private static Parsed read(Element domain, String text) {
        Optional<Element> name = domain.child("name").filter(_ -> domain.is("domain"));
        if (name.isEmpty())
            return new Invalid(domain.line(), "a <domain> with a <name> is expected");
        List<String> seenByAgent =
                text.lines()
                        .map(String::strip)
                        .filter(it -> it.matches(".*<name>.*</name>"))
                        .toList();
        if (!seenByAgent.equals(List.of("<name>" + name.get().text() + "</name>")))
            return new Invalid(
                    name.get().line(),
                    "the agent VirtualDomain needs <name> on a line of its own, and no other line that ends with </name>");
        Element memory = domain.child("memory").orElse(domain);
        String unit = memory.attribute("unit", "KiB").toLowerCase(Locale.ROOT);
        if (!memory.text().strip().matches("\\d{1,18}") || !unit.matches("b|bytes?|[kmgtpe](i?b)?"))
            return new Invalid(memory.line(), "<memory> needs a number, and a unit such as MiB");
        double bytes =
                Long.parseLong(memory.text().strip())
                        * Math.pow(
                                unit.matches(".b") ? 1000 : 1024,
                                "bkmgtpe".indexOf(unit.charAt(0)));
        Element vcpu = domain.child("vcpu").orElse(Element.of("vcpu", "current", "1"));
        String cpus = vcpu.attribute("current", vcpu.text()).strip();
        if (!cpus.matches("\\d{1,6}")) return new Invalid(vcpu.line(), "<vcpu> needs a number");
        return new Definition(
                Definition.Kind.LIBVIRT,
                text,
                name.get().text(),
                domain.child("uuid").map(it -> it.text().strip()).orElse(""),
                (long) (bytes / (1 << 20)),
                Integer.parseInt(cpus),
                disks(domain),
                warnings(domain, name.get().text()));
    }

    private static List<Disk> disks(Element domain) {
        var disks = new ArrayList<Disk>();
        for (Element disk : below(domain, "devices", "disk").toList()) {
            boolean isWritable =
                    disk.child("readonly").isEmpty()
                            && !disk.attribute("device", "").equals("cdrom");
            disk.children("source")
                    .flatMap(DomainXml::source)
                    .forEach(it -> disks.add(new Disk(it, isWritable)));
            disk.children("backingStore")
                    .flatMap(Element::everything)
                    .flatMap(DomainXml::source)
                    .forEach(it -> disks.add(new Disk(it, false)));
        }
        Stream.of("kernel", "initrd")
                .flatMap(it -> below(domain, "os", it))
                .filter(it -> it.text().startsWith("/"))
                .forEach(it -> disks.add(new Disk(it.text().strip(), false)));
        return List.copyOf(disks);
    }

    /// None for a network disk, and for a medium that the guest can do without.
    private static Stream<String> source(Element source) {
        if (source.attribute("startupPolicy", "").equals("optional")) return Stream.empty();
        return source
                .attribute("file")
                .or(() -> source.attribute("dev"))
                .or(() -> source.attribute("dir"))
                .or(() ->
                        source.attribute("pool")
                                .map(it -> it + "/" + source.attribute("volume", "")))
                .filter(it -> !it.isEmpty())
                .stream();
    }

    private static List<String> warnings(Element domain, String name) {
        var warnings = new ArrayList<String>();
        if (below(domain, "os", "nvram").anyMatch(it -> it.text().startsWith("/var/lib/libvirt/")))
            warnings.add(
                    "The UEFI variables of %s (<nvram>) are local: after a host failure it boots with default or outdated ones."
                            .formatted(name));
        if (below(domain, "devices", "tpm").findAny().isPresent())
            warnings.add(
                    "The TPM state of %s does not follow it after a host failure.".formatted(name));
        if (below(domain, "devices", "hostdev").findAny().isPresent())
            warnings.add(
                    "%s uses a device of its host (<hostdev>), which usually prevents live migration."
                            .formatted(name));
        return List.copyOf(warnings);
    }

    private static Stream<Element> below(Element domain, String section, String name) {
        return domain.children(section).flatMap(it -> it.children(name));
    }
}
