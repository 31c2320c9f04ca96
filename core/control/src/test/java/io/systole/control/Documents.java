package io.systole.control;

import static io.systole.clusters.PastOperation.op;

import io.systole.cib.document.Element;
import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;

/// The stages of a migration in a cluster with two hosts. At first web runs on xen1, and db on xen2.
public final class Documents {
    private static final long TIME = 1_767_600_000;

    private Documents() {}

    public static Element settled() {
        return withWeb(absent(), started());
    }

    /// web is migrating from xen1 to xen2.
    public static Element migrating() {
        return withWeb(absent(), started(), pending("migrate_to").migrating("xen1", "xen2"));
    }

    /// web has left xen1, and xen2 has not taken it over yet.
    public static Element arriving() {
        return withWeb(
                pending("migrate_from").at(TIME + 3).migrating("xen1", "xen2"),
                started(),
                done("migrate_to", 2).migrating("xen1", "xen2"));
    }

    /// web has migrated from xen1 to xen2, and its agent clears up on xen1.
    public static Element clearingUp() {
        return withWeb(
                done("migrate_from", 3).recordedAs("last_0"),
                started().lastFailure(),
                done("migrate_to", 2),
                pending("stop").recordedAs("last_0"));
    }

    /// web stops on xen1.
    public static Element stopping() {
        return withWeb(absent(), started().lastFailure(), pending("stop").recordedAs("last_0"));
    }

    private static Element withWeb(PastOperation onXen2, PastOperation... onXen1) {
        return new SmallCluster("xen1", "xen2")
                .resource(SmallCluster.vm("web", "allow-migrate", "true"))
                .resource(
                        SmallCluster.group(
                                "shop",
                                "<primitive id='db' class='ocf' provider='heartbeat' type='pgsql'/>"))
                .section(
                        "<rsc_defaults>%s</rsc_defaults>"
                                .formatted(
                                        SmallCluster.meta("defaults", "resource-stickiness", "10")))
                .history("xen1", "web", onXen1)
                .history("xen1", "db", absent())
                .history("xen2", "web", onXen2)
                .history("xen2", "db", started())
                .document();
    }

    private static PastOperation started() {
        return done("start", 1).recordedAs("last_0");
    }

    private static PastOperation absent() {
        return done("monitor", 1).rc(7).recordedAs("last_0");
    }

    private static PastOperation pending(String task) {
        return done(task, -1).pending();
    }

    private static PastOperation done(String task, int call) {
        return op(task).call(call).at(TIME + call).with("op-digest", PastOperation.NO_PARAMETERS);
    }
}
