package io.systole.control.guest.definition;

import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.model.AgentName;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The parsed definition of a VM: a libvirt domain XML or a file for `xl create`, with the facts that the cluster needs.
///
/// @param text       as written. It may hold passwords
/// @param uuid       empty if it has none
/// @param parameters what the resource agent needs for this guest, beside the path of the definition
/// @param memory     in MiB
/// @param uses       what the guest needs of its host, such as disks and bridges
/// @param obstacles  what prevents, or may prevent, a live migration
/// @param unchecked  the elements that refer to something on the host, and that the parser does not understand
/// @param stateCopy  where the TPM state and UEFI variables are saved, if they are
/// @param isTpmKept  whether libvirt keeps the state of the TPM when the domain stops
public record Definition(
        Kind kind,
        String text,
        String name,
        String uuid,
        Map<String, String> parameters,
        long memory,
        int cpus,
        List<HostUse> uses,
        List<GuestNetwork> networks,
        List<MigrationObstacle> obstacles,
        List<String> unchecked,
        Optional<StateCopy> stateCopy,
        boolean isTpmKept)
        implements ParseResult {

    private static final Pattern XML_NAME = Pattern.compile("(?m)<name>(.*)</name>\\h*$");

    /// The files that libvirt writes and deletes by itself.
    public static final String LIBVIRT_FILES = "/etc/libvirt/(qemu|libxl)/.*";

    /// The [#LIBVIRT_FILES], and the files by which `xendomains` starts guests.
    public static final String HYPERVISOR_FILES = LIBVIRT_FILES + "|/etc/xen/auto/.*";

    /// The format of a definition, with the resource agent that reads it. Unlike a [GuestKind], it does not tell QEMU
    /// from Xen under libvirt.
    public enum Kind {
        LIBVIRT(
                "VirtualDomain",
                "config",
                "/etc/libvirt/cluster",
                ".xml",
                DomainFact.Fact.DEFINED) {
            @Override
            ParseResult parse(String text) {
                return DomainXml.parse(text, /* isForAgent= */ true);
            }

            @Override
            public Map<String, String> usualTransport() {
                return Map.of("migration_transport", "ssh");
            }

            @Override
            public List<String> autosetUtilization() {
                return List.of("cpu", "hv_memory", "host_memory");
            }

            @Override
            public List<Verb> verbs() {
                return List.of(Verb.VALIDATE, Verb.UNDEFINE);
            }
        },
        XEN("Xen", "xmfile", "/etc/xen", ".cfg", DomainFact.Fact.XEN_FILE) {
            @Override
            ParseResult parse(String text) {
                return XenConfig.parse(text);
            }

            @Override
            public String switchOf(String bridge) {
                return bridge.replaceFirst("[.:].*", "");
            }
        };

        public final String agent;

        /// The agent's parameter for the path of the definition.
        public final String parameter;

        public final String usualDirectory;
        public final String extension;

        /// The fact by which a host reports that it has a definition in this format, when it lists its domains.
        public final DomainFact.Fact listedAs;

        Kind(
                String agent,
                String parameter,
                String usualDirectory,
                String extension,
                DomainFact.Fact listedAs) {
            this.agent = agent;
            this.parameter = parameter;
            this.usualDirectory = usualDirectory;
            this.extension = extension;
            this.listedAs = listedAs;
        }

        public static Kind of(String text) {
            return text.stripLeading().startsWith("<") ? LIBVIRT : XEN;
        }

        public static Kind of(GuestKind guest) {
            return Stream.of(values())
                    .filter(it -> it.agent.equals(guest.agent()))
                    .findFirst()
                    .orElseThrow();
        }

        abstract ParseResult parse(String text);

        /// Returns the parameters without which the agent can't reach another host.
        public Map<String, String> usualTransport() {
            return Map.of();
        }

        /// Returns the utilization attributes that the agent sets by itself, unless it is told not to.
        public List<String> autosetUtilization() {
            return List.of();
        }

        /// Returns the bridge of Open vSwitch that a bridge's name may stand for. Xen takes `br0.100` for VLAN 100 on `br0`.
        public String switchOf(String bridge) {
            return bridge;
        }

        /// Returns the calls to a host that only some formats support. libvirt can check a definition against its schema
        /// (`VALIDATE`), and can remove the definition that it keeps itself for a domain (`UNDEFINE`).
        public List<Verb> verbs() {
            return List.of();
        }
    }

    /// Returns libvirt's URI; empty for `xl`.
    public String hypervisor() {
        return parameters.getOrDefault("hypervisor", "");
    }

    /// Returns the hypervisor that the definition is written for.
    public GuestKind guestKind() {
        return GuestKind.of(new AgentName("ocf", "heartbeat", kind.agent), parameters)
                .orElseThrow();
    }

    /// Returns whether this is a PC that does not report a panic of its kernel. The device is QEMU's, like the guest agent.
    public boolean lacksPanicDevice() {
        return guestKind().has(GuestCapability.GUEST_AGENT)
                && text.contains("x86_64")
                && !text.contains("<panic");
    }

    /// Returns the files with the TPM state and the UEFI variables.
    public List<HostUse> stateFiles() {
        return uses.stream().filter(HostUse::isState).toList();
    }

    /// Returns whether the definition has nothing that certainly prevents a live migration.
    public boolean canMigrate() {
        return obstacles.stream().noneMatch(MigrationObstacle::isCertain);
    }

    /// Returns the domain's name as the resource agents read it, even from an invalid file. Empty if the agents would find no
    /// name.
    public static String domainName(String text) {
        Matcher name = XML_NAME.matcher(text);
        return name.find() ? name.group(1) : XenConfig.nameForAgent(text);
    }

    /// Returns the name of the domain that `xl` or `xendomains` starts from this file. The agent may read another.
    public static String xlName(String text) {
        return XenConfig.name(text);
    }

    public static ParseResult parse(Kind kind, String text) {
        // U+FFFD stands for bytes that could not be decoded.
        int undecoded = text.indexOf('\uFFFD');
        if (undecoded >= 0) return new Invalid(lineAt(text, undecoded), "this is not UTF-8");
        return kind.parse(text);
    }

    /// Parses the XML that libvirt reports for a domain. No resource agent reads this XML, so unlike a definition file it may
    /// have further `<name>` elements in its metadata.
    public static ParseResult ofGuest(String text) {
        return DomainXml.parse(text, /* isForAgent= */ false);
    }

    /// Returns whether a domain can have this name. The agents pass it unquoted through a shell, and the hypervisors would
    /// mistake a number for a domain id.
    public static boolean isUsableName(String name) {
        return name.matches("[\\p{L}\\w][\\p{L}\\w.+@:-]*") && !name.matches("\\d+");
    }

    static int lineAt(String text, int index) {
        return 1 + (int) text.chars().limit(index).filter(it -> it == '\n').count();
    }

    /// Returns only the name, because the text may hold passwords.
    @Override
    public String toString() {
        return name;
    }

    /// Returns how much it needs of a host's memory outside the reserved huge pages, in MiB.
    public long ordinaryMemory() {
        return unchecked.contains(DomainUses.HUGE_PAGES) ? 0 : memory;
    }
}
