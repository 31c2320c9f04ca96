package io.systole.control.guest.xen;

import static io.systole.model.Commands.quoted;

import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.LeftoverDomain.Kind;
import io.systole.model.ForeignText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Turns the hosts' Xen reports into messages about leftover domains and suspended or paused guests, each with a command to fix
/// it.
///
/// A *copy* is the temporary second domain that `xl` makes for a migration. A domain *is sent* while an `xl` on its host is
/// migrating or saving it, which is no problem.
public final class XenProblems {
    private XenProblems() {}

    /// Returns the problems, suspended guests first.
    public static List<LeftoverDomain> of(List<XenDomainReport> reported, XenResources cluster) {
        List<XenDomainReport> all =
                reported.stream().filter(it -> cluster.isOnline(it.host())).toList();
        return all.stream()
                .map(it ->
                        it.domain().isCopy()
                                ? leftover(it, LeftoverRemoval.of(it, all, cluster))
                                : suspended(it, all).or(() -> paused(it, all, cluster)))
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing(it -> it.kind() != Kind.SUSPENDED))
                .toList();
    }

    private static Optional<LeftoverDomain> leftover(
            XenDomainReport copy, LeftoverRemoval removal) {
        String vm = copy.resource();
        String name = ForeignText.plain(copy.domain().name());
        String what =
                removal instanceof LeftoverRemoval.Unanswered
                        ? "%s has a domain %s, although no migration of %s is known to be under way."
                                .formatted(copy.host(), name, vm)
                        : "A failed migration has left the domain %s on %s; %s can't migrate %s while it exists."
                                .formatted(
                                        name,
                                        copy.host(),
                                        vm,
                                        copy.domain().isIncoming() ? "there" : "from there");
        // The command names the domain instead of its id, because it may be typed much later. By
        // then this domain may have become the running guest, with the same id but another name.
        String command = "xl destroy " + quoted(name);
        return remedy(copy, removal)
                .map(it ->
                        new LeftoverDomain(
                                vm,
                                copy.host(),
                                Kind.LEFTOVER,
                                what,
                                it + ", on " + copy.host(),
                                command));
    }

    /// Returns the advice that leads up to the command, or empty if the copy is part of a running migration.
    private static Optional<String> remedy(XenDomainReport copy, LeftoverRemoval removal) {
        String vm = copy.resource();
        return switch (removal) {
            case LeftoverRemoval.MigrationUnderWay() -> Optional.empty();
            case LeftoverRemoval.Allowed(var host) ->
                    Optional.of(
                            "%s runs on %s, so systoled removes it. If it stays"
                                    .formatted(vm, host));
            case LeftoverRemoval.Unanswered() ->
                    Optional.of(
                            "systoled keeps it until another host confirms that %s runs there. If you see that it does, and is not migrating"
                                    .formatted(vm));
            case LeftoverRemoval.GuestStandsStill(var host) ->
                    Optional.of(
                            "Keep it while %s is paused on %s. If it stays after that"
                                    .formatted(vm, host));
            case LeftoverRemoval.GuestOnSameHost() ->
                    Optional.of(
                            "systoled keeps it, as %s runs on the same host with the same disks. When it no longer does"
                                    .formatted(vm));
            case LeftoverRemoval.Unmanaged(var host) ->
                    Optional.of(
                            "%s runs on %s, but systoled touches nothing that is unmanaged or in maintenance. To remove it"
                                    .formatted(vm, host));
            case LeftoverRemoval.NoQuorum(var host) ->
                    Optional.of(
                            "%s runs on %s, but systoled touches nothing without quorum. To remove it"
                                    .formatted(vm, host));
        };
    }

    /// Reports a suspended guest, and suggests migrating it again. A migration to a host with a leftover domain always fails, and
    /// `xl` resumes the guest after a failed migration. The suggested `systole cleanup` ends the backoff, so that the attempt
    /// begins at once.
    private static Optional<LeftoverDomain> suspended(
            XenDomainReport guest, List<XenDomainReport> all) {
        XenDomain domain = guest.domain();
        if (domain.state() != XenDomain.State.SUSPENDED || domain.isSent()) return Optional.empty();
        String vm = guest.resource();
        Optional<String> retry =
                all.stream()
                        .filter(it -> it.isCopyOf(domain) && it.domain().isIncoming())
                        .filter(it -> !it.host().equals(guest.host()))
                        .map(it ->
                                "systole cleanup %1$s && systole migrate %1$s %2$s"
                                        .formatted(quoted(vm), quoted(it.host().value())))
                        .findFirst();
        return Optional.of(
                new LeftoverDomain(
                        vm,
                        guest.host(),
                        Kind.SUSPENDED,
                        "%s is suspended on %s: it is paused, although its agent reports it as running."
                                .formatted(vm, guest.host()),
                        retry.isPresent()
                                ? "The next migration attempt resumes it. To retry now"
                                : "The next migration attempt may resume it. If nothing else does",
                        retry.orElse("systole restart " + quoted(vm))));
    }

    /// Reports a guest paused by `xl pause`. A guest that a start or a migration has paused is not reported: resuming it might
    /// make it run twice.
    private static Optional<LeftoverDomain> paused(
            XenDomainReport guest, List<XenDomainReport> all, XenResources cluster) {
        XenDomain domain = guest.domain();
        String vm = guest.resource();
        if (domain.state() != XenDomain.State.PAUSED
                || domain.isSent()
                || all.stream().anyMatch(it -> it.isCopyOf(domain))
                || !cluster.isIdleOnlyOn(vm, guest.host())) return Optional.empty();
        return Optional.of(
                new LeftoverDomain(
                        vm,
                        guest.host(),
                        Kind.SUSPENDED,
                        "%s is paused on %s, although its agent reports it as running."
                                .formatted(vm, guest.host()),
                        "To resume it, on " + guest.host(),
                        "xl unpause " + quoted(ForeignText.plain(domain.name()))));
    }
}
