package io.systole.cib.status;

import io.systole.cib.document.Element;
import io.systole.model.ForeignText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A fact about a VM on one host that the VM's agent doesn't report, such as a missing disk or a stray guest. The scheduler
/// reads it from the CIB. `systoled` keeps the facts of its host in one transient attribute, which a healthy host doesn't have:
/// `VM running|hidden TIME DOMAIN|VM definition-missing FILE|VM busy TIME DOMAIN [DISK]|VM domain STATE MARK`.
public sealed interface HostFact {
    /// The name of the transient attribute. Pacemaker's tools don't show names that begin with `#`.
    String ATTRIBUTE = "#systole-facts";

    /// Returns the id of the VM.
    String resource();

    /// The VM can't run on the host.
    ///
    /// @param subject the missing file or bridge, the name of the other domain, or the error
    record Unfit(String resource, Defect defect, String subject) implements HostFact {
        public Unfit {
            subject = ForeignText.plain(subject);
        }

        /// @param where such as "there" or "on kvm4"
        public String describe(String where) {
            return switch (defect) {
                case DEFINITION_MISSING ->
                        "its definition %s is missing %s".formatted(subject, where);
                case DEFINITION_OUTDATED -> "its definition is outdated %s".formatted(where);
                case OTHER_NAME ->
                        "its definition %s names another domain, %s".formatted(where, subject);
                case FILE_MISSING -> "its disk %s is missing %s".formatted(subject, where);
                case BRIDGE_MISSING -> "its bridge %s is missing %s".formatted(subject, where);
                case CPU_VENDOR ->
                        "the processor %s is not by %s, as its guest expects"
                                .formatted(where, subject);
                case CPU_FEATURES ->
                        "the processor %s lacks features that its guest uses: %s"
                                .formatted(where, subject);
                case NOT_COMPARED ->
                        "it is yet to be compared with the processor %s".formatted(where);
                case MACHINE_TYPE -> "QEMU %s lacks its machine type %s".formatted(where, subject);
                case UPLINK_LOST -> "its %s has no uplink %s".formatted(subject, where);
                case NETWORK_SILENT ->
                        "test frames on its %s get no answer %s".formatted(subject, where);
                case SERVICE_UNREACHED ->
                        "its service is no longer reached %s (%s)".formatted(where, subject);
                case SERVICE_BROKEN ->
                        "the service of %s failed on its arrival %s".formatted(subject, where);
                case MIGRATIONS_STOPPED ->
                        "all migrations are stopped, because services failed on their arrival on "
                                + subject;
                case ONCE_CUT_OFF ->
                        "it lost its network %s, and returns only on request".formatted(where);
                case STATE_UNAVAILABLE ->
                        "its TPM state or UEFI variables can't be restored %s (%s)"
                                .formatted(where, subject);
            };
        }
    }

    /// The reason why a VM can't run on a host.
    enum Defect {
        DEFINITION_MISSING,
        /// The host's copy of the definition names another domain.
        OTHER_NAME,
        FILE_MISSING,
        BRIDGE_MISSING,

        /// The host lacks the current definition. This fact must survive the loss of the host, so it is stored in
        /// [DefinitionVersion#OUTDATED_HOSTS] instead of the host's attribute.
        DEFINITION_OUTDATED,

        /// The host can't give the guest its saved TPM state or UEFI variables.
        STATE_UNAVAILABLE,

        CPU_VENDOR,
        CPU_FEATURES,
        MACHINE_TYPE,

        /// The host may lack something that the guest uses, and one of them has booted only just now.
        NOT_COMPARED,
        UPLINK_LOST,
        /// The host is not connected to the VM's host, or to any other, by a network of the VM.
        NETWORK_SILENT,
        /// The VM's check has passed on this host before, and now fails only here.
        SERVICE_UNREACHED,
        /// The scheduler derives this defect and the next two from the notes about the VMs.
        SERVICE_BROKEN,
        MIGRATIONS_STOPPED,
        ONCE_CUT_OFF;

        /// Whether the guest would run, but might not serve. That prevents only voluntary migrations.
        public boolean isSuspicion() {
            return compareTo(UPLINK_LOST) >= 0;
        }

        public boolean isOfNetwork() {
            return this == UPLINK_LOST || this == NETWORK_SILENT;
        }

        /// Whether the defect is one of the [IncompatibleHosts]: it concerns the running guest, and a new one may start on the host.
        public boolean endsWithBoot() {
            return this == CPU_VENDOR
                    || this == CPU_FEATURES
                    || this == MACHINE_TYPE
                    || this == NOT_COMPARED;
        }

        /// Whether the VM may work anyway: a guest may run without a disk that was detached, or a bridge that is isolated on
        /// purpose.
        public boolean mayBeHarmless() {
            return this == FILE_MISSING || this == BRIDGE_MISSING;
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /// The host's hypervisor runs the VM, and either the cluster doesn't know that or another host runs the VM too.
    ///
    /// @param isHidden whether the agent can't find the guest, because the definition is missing or names another domain
    /// @param seen     when the guest was seen, by the host's clock
    record Running(String resource, boolean isHidden, Instant seen, String domain)
            implements HostFact {
        /// How long the fact is valid. A `systoled` that hangs must not prevent a recovery forever.
        public static final Duration LIFETIME = Duration.ofMinutes(3);

        public Instant expiry() {
            return seen.plus(LIFETIME);
        }

        /// Whether the fact still counts. A time far in the future, as from a wrong clock, doesn't count either.
        public boolean isValid(Instant now) {
            return now.isBefore(expiry()) && now.isAfter(seen.minus(LIFETIME));
        }
    }

    /// The VM can't migrate away from the host for now, because a backup or a block job is running.
    ///
    /// @param seen when the job was seen, by the host's clock
    record Busy(String resource, Instant seen, DiskJob job) implements HostFact {
        /// How long the fact is valid. A `systoled` that hangs must not hold up a drain forever. It is long because a backup may
        /// take hours, and each renewal aborts the running transition.
        public static final Duration LIFETIME = Duration.ofMinutes(10);

        public Instant expiry() {
            return seen.plus(LIFETIME);
        }

        /// Whether the fact still counts. A time far in the future, as from a wrong clock, doesn't count either.
        public boolean isValid(Instant now) {
            return now.isBefore(expiry()) && now.isAfter(seen.minus(LIFETIME));
        }
    }

    /// The state of the VM's domain on the host, where that differs from the histories or they leave a doubt.
    ///
    /// The fact has no time. It describes one state of the VM's histories, and counts only while they are unchanged. So
    /// the hypervisor was asked after every operation that the reader knows of, on any host, whatever the clocks say.
    ///
    /// @param mark the [OperationHistories#mark] of the VM before the hypervisor was asked
    record Domain(String resource, DomainState state, String mark) implements HostFact {
        /// Whether no operation of the VM has been recorded or erased since the hypervisor was asked.
        public boolean isCurrent(OperationHistories histories) {
            return mark.equals(histories.mark(resource));
        }
    }

    /// What a hypervisor says about a VM's domain. Agents answer "running" in all cases but the last.
    enum DomainState {
        RUNNING,

        /// Paused by an administrator, after an I/O error, or for an unknown reason. It may be the guest itself.
        PAUSED,

        /// Paused by a migration that this host is not sending. It lacks memory, and can't run by itself.
        INCOMPLETE,

        /// The host is sending the guest to another one, so the state of both is about to change.
        SENDING,

        ABSENT;

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the facts in one `node_state`.
    static List<HostFact> in(Element nodeState) {
        return parse(valueIn(nodeState));
    }

    /// Returns the attribute's value in one `node_state`; empty if there is none.
    static String valueIn(Element nodeState) {
        return nodeState
                .children("transient_attributes")
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.attribute("name", "").equals(ATTRIBUTE))
                .map(it -> it.attribute("value", ""))
                .findFirst()
                .orElse("");
    }

    /// Parses the attribute. Skips unknown entries, because a later version may have written them.
    static List<HostFact> parse(String value) {
        var facts = new ArrayList<HostFact>();
        for (String entry : value.split("\\|", -1)) {
            String[] words = entry.split(" ", 3);
            if (words.length == 3) parse(words[0], words[1], words[2]).ifPresent(facts::add);
        }
        return facts;
    }

    private static Optional<? extends HostFact> parse(String resource, String kind, String rest) {
        if (kind.equals("domain")) {
            String[] words = rest.split(" ", -1);
            return Stream.of(DomainState.values())
                    .filter(it -> words.length == 2 && it.word().equals(words[0]))
                    .findFirst()
                    .map(it -> new Domain(resource, it, words[1]));
        }
        if (!List.of("running", "hidden", "busy").contains(kind))
            return Stream.of(Defect.values())
                    .filter(it -> it.word().equals(kind))
                    .findFirst()
                    .map(it -> new Unfit(resource, it, rest));
        if (!rest.matches("\\d{1,12} .+")) return Optional.empty();
        String[] words = rest.split(" ", 2);
        Instant seen = Instant.ofEpochSecond(Long.parseLong(words[0]));
        if (kind.equals("busy"))
            return DiskJob.parse(words[1]).map(it -> new Busy(resource, seen, it));
        return Optional.of(new Running(resource, kind.equals("hidden"), seen, words[1]));
    }

    /// Returns the value of the attribute.
    static String format(List<? extends HostFact> facts) {
        return facts.stream()
                .map(it -> format(it).replaceAll("[|\"\\p{Cntrl}]", " "))
                .collect(Collectors.joining("|"));
    }

    private static String format(HostFact fact) {
        return switch (fact) {
            case Unfit(var resource, var defect, var subject) ->
                    resource + " " + defect.word() + " " + subject;
            case Busy(var resource, var seen, var job) ->
                    resource + " busy " + seen.getEpochSecond() + " " + job.format();
            case Domain(var resource, var state, var mark) ->
                    resource + " domain " + state.word() + " " + mark;
            case Running(var resource, var isHidden, var seen, var domain) ->
                    resource
                            + (isHidden ? " hidden " : " running ")
                            + seen.getEpochSecond()
                            + " "
                            + domain;
        };
    }
}
