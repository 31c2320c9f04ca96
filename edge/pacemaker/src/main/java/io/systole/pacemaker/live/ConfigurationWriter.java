package io.systole.pacemaker.live;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.secret.Secrets;
import io.systole.cib.xml.CibReader;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NodeAttributeWrite;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.cluster.report.HostSignals;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.SystoleVersion;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;

/// Writes the configuration of a real cluster: by a patch that names the CIB's version, and the hosts' attributes through a
/// [NodeWriteLog]. There is one log at a time, and other writers wait for its end.
///
/// @param latest  this host's copy of the CIB, as it is stored
/// @param timeout how long a change may take to reach that copy, and how long the owner of a log may make no progress
record ConfigurationWriter(PacemakerTools tools, LatestCib latest, Duration timeout) {
    /// How often a patch is tried. Each status update raises the CIB's version, and so invalidates it.
    private static final int ATTEMPTS = 20;

    private static final String BUSY = "the cluster is too busy, try again";

    /// Writes the configuration of `changed` if the present one is that of `basis`, and returns once this host sees it.
    ClusterReply write(Element basis, Element changed, Optional<String> user) {
        String owner = UUID.randomUUID().toString();
        try {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                Element now = awaitEndOfLog(_ -> true);
                if (!CibValues.hasSameConfiguration(basis, now)) return new ClusterReply.Outdated();
                Element target =
                        avoidsElection(now)
                                ? NodeWriteLog.logged(now, changed, owner).orElse(changed)
                                : changed;
                if (!patch(now, target, user)) continue;
                return NodeWriteLog.of(target)
                        .map(it -> carryOutOwn(it, user))
                        .orElseGet(ClusterReply::accepted);
            }
            return new ClusterReply.Refused(BUSY);
        } catch (ToolException problem) {
            return new ClusterReply.Refused(
                    Secrets.of(basis, changed).maskedIn(problem.getMessage()));
        }
    }

    /// Returns the CIB once it has no log. If the log's owner makes no progress, this takes the log over and carries it out.
    ///
    /// @param mayTakeOver if it is false for the CIB at that time, that CIB is returned with its log
    Element awaitEndOfLog(Predicate<Element> mayTakeOver) throws ToolException {
        int takeovers = 0;
        while (takeovers < ATTEMPTS && !Thread.currentThread().isInterrupted()) {
            Element seen = stored();
            Optional<NodeWriteLog> log = NodeWriteLog.of(seen);
            if (log.isEmpty()) return seen;
            List<NodeAttributeWrite> open = log.get().outstanding(seen);
            latest.await(
                    it -> !isAt(it, log.get(), open),
                    timeout.multipliedBy(HostSlowness.now().factor()));
            Element now = stored();
            if (!isAt(now, log.get(), open)) continue;
            if (!mayTakeOver.test(NodeWriteLog.applied(now))) return now;
            takeovers++;
            var own = new NodeWriteLog(UUID.randomUUID().toString(), open);
            if (patch(now, own.in(now), Optional.empty())) carryOut(own, Optional.empty());
        }
        throw new ToolException(Reason.FAILED, BUSY);
    }

    private static boolean isAt(
            Element stored, NodeWriteLog log, List<NodeAttributeWrite> outstanding) {
        return has(stored, log) && log.outstanding(stored).equals(outstanding);
    }

    private static boolean has(Element stored, NodeWriteLog log) {
        return NodeWriteLog.of(stored).equals(Optional.of(log));
    }

    /// Whether a log is needed, and safe. A scheduler that does not know it would act on half a change, and the next write would
    /// abort that transition. Without `systoled`, the log of a killed command would stay.
    private boolean avoidsElection(Element document) {
        Optional<NodeName> dc = CibValues.dc(document);
        if (dc.isEmpty() || !CibReader.pacemakerOf(document).electsAfterPatchOfNodes())
            return false;
        try {
            String version = SystoleVersion.read();
            return version.equals(tools.reports(HostSignals.SCHEDULER).get(dc.get()))
                    && version.equals(tools.reports(HostSignals.DAEMON).get(dc.get()));
        } catch (ToolException unknown) {
            return false;
        }
    }

    private ClusterReply carryOutOwn(NodeWriteLog log, Optional<String> user) {
        try {
            carryOut(log, user);
        } catch (ToolException problem) {
            // After any other failure the change is in force, and `systoled` completes it.
            if (problem.reason() == Reason.INVALID)
                return new ClusterReply.Refused(
                        "the hosts' attributes were not all written. " + problem.getMessage());
        }
        return ClusterReply.accepted();
    }

    /// Makes the writes and removes the log, unless another writer takes it over.
    private void carryOut(NodeWriteLog log, Optional<String> user) throws ToolException {
        for (NodeAttributeWrite write : log.writes()) {
            Element now = confirmed();
            if (!has(now, log)) return;
            try {
                if (log.outstanding(now).contains(write)) tools.write(write);
            } catch (ToolException failed) {
                // The patch below writes the rest, at the price of an election.
                break;
            }
        }
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Element now = confirmed();
            try {
                if (!has(now, log) || patch(now, NodeWriteLog.applied(now), user)) return;
            } catch (ToolException problem) {
                // A log that Pacemaker will never accept must not block all later changes.
                if (problem.reason() == Reason.INVALID)
                    patch(now, CibValues.withoutOption(now, NodeWriteLog.OPTION), user);
                throw problem;
            }
        }
    }

    /// Patches the configuration against the DC's version of the CIB. Returns false if the CIB has changed meanwhile.
    private boolean patch(Element now, Element target, Optional<String> user) throws ToolException {
        if (CibValues.hasSameConfiguration(now, target)) return true;
        CibVersion local = CibVersion.of(now);
        Element root = tools.rootForPatch(now);
        CibVersion onDc = CibVersion.of(root);
        // `next()` resets the update count, so only the epochs are compared.
        int lead = onDc.next().compareTo(local.next());
        if (lead < 0)
            throw new ToolException(
                    Reason.FAILED,
                    "this host has a later CIB (%s) than the DC (%s); if that stays so, restart Pacemaker here"
                            .formatted(local, onDc));
        if (lead > 0) {
            await(local.next());
            return false;
        }
        // No patch from a diverged copy is safe on the DC. A new epoch alone makes this host accept
        // the DC's copy.
        boolean isDiverged = hasDiverged(now, onDc);
        try {
            tools.change(
                    configurationOnly(root, now),
                    onDc.next().applyTo(configurationOnly(root, isDiverged ? now : target)),
                    user);
            await(onDc.next());
            return !isDiverged;
        } catch (ToolException problem) {
            if (problem.reason() == Reason.OUTDATED)
                latest.await(it -> !CibVersion.of(it).equals(local), timeout);
            else if (problem.reason() == Reason.FAILED) await(onDc.next());
            else throw problem;
            // A host whose copy lags may reject a patch that the DC has applied.
            if (CibValues.hasSameConfiguration(stored(), target)) return true;
            if (problem.reason() == Reason.FAILED && CibValues.hasSameConfiguration(stored(), now))
                throw problem;
            return false;
        }
    }

    /// Returns whether this host has another configuration than the DC under the same epoch, as it can after both sides of a
    /// partition have written. Pacemaker replaces such a copy, unless its update count is higher than the DC's.
    private boolean hasDiverged(Element local, CibVersion onDc) throws ToolException {
        return CibVersion.of(local).compareTo(onDc) > 0
                && !CibValues.hasSameConfiguration(
                        local, tools.copyOn(CibValues.dc(local).orElseThrow()));
    }

    /// Returns the root of `document` with the configuration of `configured`. Only Pacemaker may write the status.
    private static Element configurationOnly(Element document, Element configured) {
        return document.withChildren(configured.children("configuration").toList());
    }

    /// Returns this host's copy, once it has each change of the configuration that the CIB manager has now.
    private Element confirmed() throws ToolException {
        CibVersion next = tools.version().next();
        return latest.await(it -> CibVersion.of(it).next().compareTo(next) >= 0, timeout)
                .orElseThrow(() -> new ToolException(Reason.TIMEOUT, BUSY));
    }

    private void await(CibVersion version) {
        latest.await(it -> CibVersion.of(it).compareTo(version) >= 0, timeout);
    }

    private Element stored() {
        return latest.get().orElseThrow();
    }
}
