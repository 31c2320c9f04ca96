package io.systole.cib.config;

import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The number and IP addresses of a bundle's replicas, with defaults applied.
///
/// @param promotedMax how many replicas may be promoted
/// @param wanted    the configured number of replicas. It defaults to `promotedMax`, or to 1 if that is 0
/// @param count     the number that is used: `wanted`, but at most [BundleDefinition#MAX_REPLICAS]
/// @param addresses the IP addresses, from replica 0 on; there may be fewer addresses than replicas
public record BundleReplicas(int promotedMax, int wanted, int count, List<String> addresses) {

    /// @param container the attributes of `<docker>`, `<podman>` or `<rkt>`
    /// @param network   the attributes of `<network>`
    public static BundleReplicas of(Map<String, String> container, Map<String, String> network) {
        int promotedMax =
                LenientParser.atLeast(
                        container.getOrDefault(
                                "promoted-max", container.getOrDefault("masters", "0")),
                        0);
        int wanted =
                container.containsKey("replicas") || promotedMax == 0
                        ? LenientParser.atLeast(container.getOrDefault("replicas", "1"), 1)
                        : promotedMax;
        int count = Math.min(wanted, BundleDefinition.MAX_REPLICAS);
        var first = Optional.ofNullable(network.get("ip-range-start"));
        return new BundleReplicas(promotedMax, wanted, count, addresses(first, count));
    }

    private static List<String> addresses(Optional<String> first, int replicas) {
        var addresses = new ArrayList<String>();
        var next = first;
        while (next.isPresent() && addresses.size() < replicas) {
            addresses.add(next.get());
            next = after(next.get());
        }
        return List.copyOf(addresses);
    }

    /// Returns the next IPv4 address. As in Pacemaker, `x.y.0.254` is followed by `x.y.1.1`, and the range ends at
    /// `x.y.254.254`. Empty after that, or if the text is not an IPv4 address.
    private static Optional<String> after(String address) {
        String[] parts = address.split("\\.", -1);
        if (parts.length != 4) return Optional.empty();
        int[] octets = new int[4];
        for (int i = 0; i < 4; i++) {
            var number = LenientParser.integer(parts[i]);
            if (number.isEmpty()) return Optional.empty();
            // The limits only keep an absurd number within an int.
            octets[i] = Math.clamp(number.getAsLong(), -1, 1000);
        }
        if (octets[3] > 253) {
            if (octets[2] > 253) return Optional.empty();
            octets[2]++;
            octets[3] = 1;
        } else {
            octets[3]++;
        }
        return Optional.of("%d.%d.%d.%d".formatted(octets[0], octets[1], octets[2], octets[3]));
    }
}
