package io.systole.control.guest.definition;

import io.systole.cib.document.Element;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A network to which a guest's definition connects it.
///
/// @param vlan the tag that the host adds to the guest's frames; 0 for none
public record GuestNetwork(Kind kind, String name, int vlan) {
    public enum Kind {
        BRIDGE,
        /// An interface of the host, by macvtap.
        INTERFACE,
        /// A network of libvirt, which each host maps to a bridge or interface.
        NETWORK
    }

    /// Returns a network for each tag, or one without a tag. Returns none for a name that no device can have.
    public static List<GuestNetwork> of(Kind kind, String name, Stream<String> tags) {
        if (!name.matches("\\w[\\w.:-]{0,63}")) return List.of();
        var tagged =
                tags.filter(it -> it.matches("\\d{1,4}"))
                        .map(it -> new GuestNetwork(kind, name, Integer.parseInt(it)))
                        .toList();
        return tagged.isEmpty() ? List.of(new GuestNetwork(kind, name, 0)) : tagged;
    }

    /// Reads an `<interface>` of a domain. In the mode `passthrough` the host does not see the network.
    static List<GuestNetwork> ofInterface(Element adapter) {
        Element source = adapter.child("source").orElse(adapter);
        if (source.attribute("network").isPresent())
            return of(Kind.NETWORK, source.attribute("network", ""), tags(adapter));
        return adapter.attribute("type", "").equals("direct")
                        && !source.attribute("mode", "").equals("passthrough")
                ? of(Kind.INTERFACE, source.attribute("dev", ""), Stream.empty())
                : of(Kind.BRIDGE, source.attribute("bridge", ""), tags(adapter));
    }

    /// Returns the bridge or interface behind a network of libvirt; none if that is routed, isolated or passed through.
    public Optional<GuestNetwork> resolvedBy(Element network) {
        Element forward = network.child("forward").orElse(network);
        if (!forward.attribute("mode", "").matches("bridge|vepa|private")) return Optional.empty();
        Stream<String> tags = vlan > 0 ? Stream.of(Integer.toString(vlan)) : tags(network);
        return network
                .child("bridge")
                .map(it -> of(Kind.BRIDGE, it.attribute("name", ""), tags))
                .orElseGet(() ->
                        of(
                                Kind.INTERFACE,
                                forward.child("interface").orElse(forward).attribute("dev", ""),
                                Stream.empty()))
                .stream()
                .findFirst();
    }

    private static Stream<String> tags(Element parent) {
        return DomainXml.below(parent, "vlan", "tag").map(it -> it.attribute("id", ""));
    }

    /// Returns a word by which all hosts name it.
    public String key() {
        return kind.name().toLowerCase(Locale.ROOT) + "/" + name + "/" + vlan;
    }

    /// Returns a phrase such as `bridge br0 (VLAN 100)`.
    public String describe() {
        return kind.name().toLowerCase(Locale.ROOT)
                + " "
                + name
                + (vlan > 0 ? " (VLAN " + vlan + ")" : "");
    }
}
