package io.systole.host.protocol;

import io.systole.control.guest.xen.XenDomain;
import io.systole.control.guest.xen.XenDomain.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// A domain that exists on this host, as the root helper lists it.
///
/// @param resource the VM to which it belongs; empty if it is not the cluster's
/// @param id       the id by which `xl` knows it; empty under libvirt, and during a reboot
public record ListedDomain(
        String name, State state, Optional<String> resource, OptionalInt id, Migration migration) {

    /// The part that a domain has in a migration.
    public enum Migration {
        NONE,
        /// This host is sending the guest. Under `xl` it may also be saving it.
        OUTGOING,
        /// libvirt has paused the domain for a migration that this host is not sending.
        INCOMPLETE,
        /// The hypervisor does not show that.
        UNKNOWN
    }

    /// Asks the helper for all domains.
    public static List<ListedDomain> all(RootHelper helper, String token) throws IOException {
        return helper.run(new HelperRequest.Domains(token)).stream()
                .map(ListedDomain::parse)
                .toList();
    }

    /// Returns empty unless `xl` manages the domain.
    public Optional<XenDomain> asXenDomain() {
        boolean isSent = migration == Migration.OUTGOING;
        return id.stream().mapToObj(it -> new XenDomain(name, it, state, isSent)).findFirst();
    }

    /// The name comes last, because it may have spaces.
    public String format() {
        return String.join(
                " ",
                state.name(),
                resource.orElse(""),
                id.isPresent() ? Integer.toString(id.getAsInt()) : "",
                migration.name(),
                name);
    }

    private static ListedDomain parse(String line) {
        String[] words = line.split(" ", 5);
        return new ListedDomain(
                words[4],
                State.valueOf(words[0]),
                Optional.of(words[1]).filter(it -> !it.isEmpty()),
                words[2].isEmpty()
                        ? OptionalInt.empty()
                        : OptionalInt.of(Integer.parseInt(words[2])),
                Migration.valueOf(words[3]));
    }
}
