package io.systole.random.promise;

/// A statement of the manual that a judge checks.
public enum Promise {
    MIGRATABLE_KEEPS_RUNNING("a healthy resource that can migrate to another node is not stopped"),
    DEPENDANTS_KEEP_RUNNING(
            "a resource is not interrupted if its dependencies stay or migrate live"),
    EVACUATED("a healthy resource leaves a reachable node before that is fenced"),
    NEVER_WORSE("a plan costs no more than Pacemaker's placement"),
    HARMLESS("the plan check finds nothing"),
    APART("resources that must not share a node never do"),
    CAPACITY("no plan exceeds a node's capacity on the way"),
    COMPLETE("every plan can be completed"),
    FENCED_FOR_CAUSE("only a host that has failed is fenced"),
    STORAGE_KEPT("no storage is taken from beneath a VM, and no VM migrates away from it"),
    FOREIGN_GUEST_KEPT("no storage is taken from beneath a guest outside the cluster"),
    STORAGE_AWAITED("nothing is stopped while storage answers on no host"),
    FITS_DECLARED("nothing starts or arrives on a host whose capacity is really used up"),
    FITS_MEASURED("no migration overfills a host's memory if it could wait, or go elsewhere"),
    STARTS_DESPITE_MEASURED("no VM stays down for measured memory"),
    DEPENDANT_RESTARTS("a dependant boots after its dependency"),
    CRASH_NOTICED("a crashed guest is noticed within seconds"),
    TIMELY_RECOVERY("migrations delay a recovery by a minute at most"),
    DRAIN_ENDS("each VM that can leave a drained host does so"),
    SHUTDOWN_DEADLINE("no migration outlasts the deadline of a shutdown"),
    NOTHING_LEFT_BEHIND("no host shuts down beneath a VM"),
    STOPS_IN_ORDER("`systole shutdown` stops everything, dependants first"),
    RETURNS("what `systole shutdown` has stopped comes back"),
    START_LIMIT("no more VMs boot than `start-limit` allows"),
    COMES_TO_REST("a cluster without faults comes to rest"),
    TRUE_STATUS("the status shows what runs"),
    TRUE_HISTORY("the history shows each downtime with its cause"),
    LOSS_FORECAST("a host may be lost if the status says so"),
    SHUTDOWN_FORECAST("a host may be shut down if the status says so");

    private final String text;

    Promise(String text) {
        this.text = text;
    }

    @Override
    public String toString() {
        return text;
    }
}
