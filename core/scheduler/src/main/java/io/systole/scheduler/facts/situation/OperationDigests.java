package io.systole.scheduler.facts.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.ParameterDigest;
import io.systole.model.ParameterDigest.Either;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares the current parameters of an operation with those it was run with, by the digests in its history entry.
///
/// The full digest covers all parameters, the restart digest those whose change needs a restart, and the secure digest all
/// except secrets. A history entry lists which parameters need a restart, and which are secret. Digests are cached per node
/// and operation, so the lists of the first entry that is compared also apply to later entries.
///
/// An [Either] holds a digest in two forms, because Pacemaker changed its XML escaping after 2.1.7. Either form matches.
public final class OperationDigests {
    /// The result of a comparison.
    public enum Comparison {
        SAME,
        /// A change that requires a restart.
        RESTART,
        /// The entry has no digest.
        UNKNOWN,
        /// Only parameters outside the restart digest have changed, or the entry has no restart digest.
        DIFFERS
    }

    /// The digests of one operation on one node.
    public static final class Calculated {
        private final Content content;
        private final Optional<HistoryEntry> entry;
        private final Either full;
        private final Optional<Either> restart;
        private @Nullable Either secure;

        private Calculated(Content content, Optional<HistoryEntry> entry) {
            this.content = content;
            this.entry = entry;
            this.full = content.full();
            this.restart =
                    entry.filter(it -> it.attribute("op-restart-digest").isPresent())
                            .map(content::restart);
        }

        /// Returns the digest of all parameters.
        public Either full() {
            return full;
        }

        /// Returns the digest of all parameters except secrets. It is calculated on demand, because it is rarely needed.
        public Either secure() {
            if (secure == null) secure = content.secure(entry, full);
            return secure;
        }
    }

    /// Identifies an operation on a node.
    private record Key(Node node, Primitive resource, TaskName task, Interval interval) {}

    /// Replaces the recorded restart digest of an operation that must be run again. Equal to no real digest.
    private static final String NEVER_EQUAL = "calculated-failure-timeout";

    /// The parameters that count as secrets if no history entry lists them.
    private static final List<String> USUAL_SECRETS = List.of("passwd", "password", "user");

    /// The parameters of a fence device that Pacemaker itself reads. Old secure digests leave them out.
    private static final Set<String> FENCE_PARAMETERS =
            Set.of(
                    "provides",
                    "stonith-timeout",
                    "pcmk_action_limit",
                    "pcmk_delay_base",
                    "pcmk_delay_max",
                    "pcmk_host_argument",
                    "pcmk_host_check",
                    "pcmk_host_list",
                    "pcmk_host_map");

    private final InventoryBuilder inventoryBuilder;
    private final Map<Key, Calculated> calculated = new HashMap<>();

    public OperationDigests(InventoryBuilder inventoryBuilder) {
        this.inventoryBuilder = inventoryBuilder;
    }

    /// Compares the digests in the entry with those of the current parameters.
    ///
    /// @param rescheduled the operation must be run again although nothing has changed, for example a monitor whose
    ///     failure has expired
    /// @param address the value of the parameter `addr`, if the resource is the remote connection to a bundle's container
    ///     that has no address of its own. It is then the container's host
    public Comparison compare(
            Primitive resource,
            Node node,
            HistoryEntry entry,
            boolean rescheduled,
            Optional<String> address) {
        var present = calculateCached(resource, node, entry, address);
        // A rescheduled operation must come out as `RESTART`. So the recorded restart digest is
        // replaced by one that never matches, and the full digest stands in if the entry has no
        // restart digest.
        var recordedRestart =
                rescheduled ? Optional.of(NEVER_EQUAL) : entry.attribute("op-restart-digest");
        var restart =
                rescheduled && present.restart.isEmpty()
                        ? Optional.of(present.full)
                        : present.restart;
        if (restart.isPresent()
                && recordedRestart.isPresent()
                && !restart.get().matches(recordedRestart.get())) {
            return Comparison.RESTART;
        }
        var recorded = entry.attribute("op-digest");
        if (recorded.isEmpty()) return Comparison.UNKNOWN;
        if (present.full.matches(recorded.get())) return Comparison.SAME;
        // As in Pacemaker, a one-time operation with parameters of its own needs a restart.
        return !entry.isRecurring() && present.content.hasOwnParameters()
                ? Comparison.RESTART
                : Comparison.DIFFERS;
    }

    /// Whether the parameters are known to have changed since the entry's operation.
    public boolean haveChanged(
            Primitive resource, Node node, HistoryEntry entry, Optional<String> address) {
        return switch (compare(resource, node, entry, /* rescheduled= */ false, address)) {
            case DIFFERS, RESTART -> true;
            case SAME, UNKNOWN -> false;
        };
    }

    /// Whether nothing except secrets has changed. If secrets were masked in the CIB, only this comparison is reliable.
    public boolean isSameButForSecrets(
            Primitive resource, Node node, HistoryEntry entry, Optional<String> address) {
        var recorded = entry.attribute("op-secure-digest");
        return recorded.isPresent()
                && calculateCached(resource, node, entry, address).secure().matches(recorded.get());
    }

    private Calculated calculateCached(
            Primitive resource, Node node, HistoryEntry entry, Optional<String> address) {
        var key = new Key(node, resource, entry.task(), entry.interval());
        var known = calculated.get(key);
        if (known != null && !known.content.isForOtherAddress(address)) return known;
        var content = new Content(key, address);
        var fresh = new Calculated(content, Optional.of(entry));
        calculated.put(key, fresh);
        return fresh;
    }

    /// Returns all digests that the entry would have if its operation were run now, each in both forms. Only the parameters
    /// come from the cache, because the cached digests may follow the lists of parameter names in another entry.
    public List<String> expected(Primitive resource, Node node, HistoryEntry entry) {
        var present =
                new Calculated(
                        calculateCached(resource, node, entry, /* address= */ Optional.empty())
                                .content,
                        Optional.of(entry));
        return Stream.of(present.full(), present.restart.orElse(present.full()), present.secure())
                .flatMap(it -> Stream.of(it.current(), it.old()))
                .toList();
    }

    /// Calculates the digests of an operation that has no history entry.
    public Calculated calculate(Primitive resource, Node node, TaskName task) {
        var key = new Key(node, resource, task, Interval.ONCE);
        return calculated.computeIfAbsent(
                key,
                _ ->
                        new Calculated(
                                new Content(key, /* address= */ Optional.empty()),
                                /* entry= */ Optional.empty()));
    }

    /// The parameters of one operation on one node.
    private final class Content {
        private final Primitive resource;
        private final Node node;
        private final Optional<String> address;
        private final NavigableMap<String, String> all = new TreeMap<>();

        /// Parameters of the operation itself, not of the resource.
        private final Map<String, String> own;

        Content(Key key, Optional<String> address) {
            this.resource = key.resource;
            this.node = key.node;
            this.address = address;
            this.own = inventoryBuilder.ownParameters(resource, key.task, key.interval, node);
            address.ifPresent(it -> all.put("addr", it));
            parameters().forEach(this::add);
            own.forEach(this::add);
            if (key.interval.isRecurring()) {
                var options =
                        inventoryBuilder.operation(
                                resource, key.task, key.interval, Optional.of(node));
                all.put(ParameterDigest.TIMEOUT, Long.toString(options.timeout().toMillis()));
            }
        }

        /// Whether this was calculated for another host. The container may be assigned to a different one in each plan.
        private boolean isForOtherAddress(Optional<String> other) {
            return address.isPresent() && other.isPresent() && !address.equals(other);
        }

        private void add(String name, String value) {
            if (ParameterDigest.isParameter(name)) all.putIfAbsent(name, value);
        }

        private Map<String, String> parameters() {
            return inventoryBuilder.parameters(resource, Optional.of(node));
        }

        boolean hasOwnParameters() {
            return !own.isEmpty();
        }

        Either full() {
            return ParameterDigest.either(all);
        }

        /// Returns the digest of the parameters that the entry lists in `op-force-restart`, or of all if it has no such
        /// list.
        Either restart(HistoryEntry entry) {
            var covered = new TreeMap<>(all);
            entry.attribute("op-force-restart")
                    .ifPresent(names -> covered.keySet().retainAll(words(names)));
            return ParameterDigest.either(covered);
        }

        /// Returns the digest without secrets, in the way in which the entry's version of Pacemaker has calculated it.
        ///
        /// @param full the digest of all parameters, which is usually the result
        Either secure(Optional<HistoryEntry> entry, Either full) {
            boolean isOldFormat = hasOldSecureDigest(entry);
            var secrets = secrets(entry);
            if (!isOldFormat && Collections.disjoint(secrets, all.keySet())) return full;
            var covered = new TreeMap<String, String>(isOldFormat ? oldSecureParameters() : all);
            secrets.forEach(covered::remove);
            return covered.equals(all) ? full : ParameterDigest.either(covered);
        }

        /// Old versions ignored the parameters and timeouts of operations, and parameters used only for fencing.
        private Map<String, String> oldSecureParameters() {
            var covered = new TreeMap<String, String>(parameters());
            address.ifPresent(it -> covered.put("addr", it));
            covered.keySet().removeIf(name -> !ParameterDigest.isParameter(name));
            if (resource.isFenceDevice())
                covered.keySet().removeIf(OperationDigests::isForFencingOnly);
            return covered;
        }

        private List<String> secrets(Optional<HistoryEntry> entry) {
            if (entry.isEmpty()) return USUAL_SECRETS;
            return entry.get()
                    .attribute("op-secure-params")
                    .map(OperationDigests::words)
                    .orElse(List.of());
        }
    }

    /// Whether the entry was written before feature set 3.16, which changed what the secure digest covers.
    private boolean hasOldSecureDigest(Optional<HistoryEntry> entry) {
        return entry.flatMap(it -> it.attribute("crm_feature_set"))
                .or(() -> inventoryBuilder.cib().featureSet())
                .filter(version -> isBefore(version, 3, 16))
                .isPresent();
    }

    private static boolean isBefore(String version, int major, int minor) {
        int dot = version.indexOf('.');
        long first = LenientParser.integer(version).orElse(0);
        long second = dot < 0 ? 0 : LenientParser.integer(version.substring(dot + 1)).orElse(0);
        return first < major || (first == major && second < minor);
    }

    /// A separate class, because only entries of old versions need the pattern and compiling it takes time.
    private static final class FenceAction {
        static final Pattern PARAMETER = Pattern.compile("pcmk_.+_(action|timeout|retries)");
    }

    private static boolean isForFencingOnly(String name) {
        return FENCE_PARAMETERS.contains(name) || FenceAction.PARAMETER.matcher(name).matches();
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+"));
    }
}
