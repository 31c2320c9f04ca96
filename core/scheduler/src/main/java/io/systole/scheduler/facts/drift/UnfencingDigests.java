package io.systole.scheduler.facts.drift;

import io.systole.model.ParameterDigest;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.List;

/// Compares the parameter digests of the fence devices that unfence a node with those recorded at its last unfencing.
public final class UnfencingDigests {
    /// The task for which the digests are calculated, as in Pacemaker. It is not a real operation.
    private static final TaskName TASK = TaskName.of("stonith-on");

    /// The node attributes that hold the digests of the last unfencing: of all parameters, and of all but secrets.
    private static final String ALL = "#digests-all";

    private static final String SECURE = "#digests-secure";

    /// The digests that are recorded on the node when it is unfenced.
    ///
    /// @param all     digests of all parameters
    /// @param secure  digests of all parameters except secrets
    /// @param changes devices that differ from those recorded at the last unfencing
    public record Summary(String all, String secure, List<Change> changes) {
        /// Whether the node must be unfenced again.
        public boolean isOutdated() {
            return changes.stream().anyMatch(change -> !change.onlySecrets());
        }
    }

    /// A fence device whose digest differs from the recorded one.
    ///
    /// @param now         device and digest, as they would be recorded now
    /// @param onlySecrets only secrets differ, so nothing is done
    public record Change(Primitive device, String now, boolean onlySecrets) {}

    private final Situation situation;
    private final List<Primitive> devices;

    public UnfencingDigests(Situation situation) {
        this.situation = situation;
        this.devices = devices(situation.inventory().topLevel());
    }

    /// Returns the fence devices that support unfencing, in reverse tree order. The digests are recorded in this order.
    private static List<Primitive> devices(List<Resource> topLevel) {
        var found = new ArrayList<Primitive>();
        for (Resource resource : topLevel)
            resource.forEachPrimitive(primitive -> {
                if (primitive.isFenceDevice() && unfences(primitive)) found.add(primitive);
            });
        return found.reversed();
    }

    private static boolean unfences(Primitive device) {
        return device.options().requires().needsUnfencing()
                || device.meta("provides").filter("unfencing"::equalsIgnoreCase).isPresent();
    }

    /// Calculates the digests for the node, as a list of `DEVICE:AGENT:DIGEST,`. A node that was never unfenced has no
    /// changes.
    public Summary of(Node node) {
        var pacemaker = situation.inventory().cib().pacemaker();
        var all = new StringBuilder();
        var secure = new StringBuilder();
        var changes = new ArrayList<Change>();
        for (Primitive device : devices) {
            var digests = situation.digests().calculate(device, node, TASK);
            String name = device.id() + ":" + device.agent().type() + ":";
            String full = name + digests.full().writtenBy(pacemaker);
            String withoutSecrets = name + digests.secure().writtenBy(pacemaker);
            all.append(full).append(',');
            secure.append(withoutSecrets).append(',');
            if (node.attribute(ALL).isPresent() && !isRecorded(node, ALL, name, digests.full()))
                changes.add(
                        new Change(
                                device,
                                full,
                                /* onlySecrets= */ isRecorded(
                                        node, SECURE, name, digests.secure())));
        }
        return new Summary(all.toString(), secure.toString(), List.copyOf(changes));
    }

    /// Whether the node attribute has the device's digest, in the form of either the current or an older Pacemaker release.
    private static boolean isRecorded(
            Node node, String attribute, String device, ParameterDigest.Either digest) {
        return node.attribute(attribute)
                .filter(text ->
                        text.contains(device + digest.current())
                                || text.contains(device + digest.old()))
                .isPresent();
    }
}
