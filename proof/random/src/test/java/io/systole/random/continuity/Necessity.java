package io.systole.random.continuity;

/// Why a running resource has to be interrupted, each reason decided from facts of the document.
enum Necessity {
    NOT_MIGRATABLE("it moves, and allow-migrate is not set", Origin.PLAN),
    ALLOWED("on-drain allows it", Origin.WORLD),
    NOT_WANTED(
            "it must not run: target-role, stop-all-resources, a missing ticket, or removed",
            Origin.WORLD),
    CHANGED("its configuration has changed in a way that takes a restart", Origin.WORLD),
    FAILED("it has failed", Origin.WORLD),
    INCOMPLETE_COPY("its post-copy migration has failed", Origin.WORLD),
    UNFINISHED("its start has not finished", Origin.WORLD),
    ACTIVE_TWICE("it is active on more than one node", Origin.WORLD),
    NODE_LOST("its node is lost, or fenced", Origin.WORLD),
    NODE_LEAVES("its node shuts down, and it is locked to it or has no other", Origin.WORLD),
    NO_QUORUM("there is no quorum", Origin.WORLD),
    NOWHERE("no node can run it", Origin.WORLD),
    CROWDED_OUT(
            "allow-migrate is not set, and the free capacity elsewhere is kept for others",
            Origin.PLAN),
    OUTRANKED("a resource of a higher priority would be down without its room", Origin.WORLD),
    DEPENDENCY_GONE("a dependency has to be interrupted, or can't run", Origin.WORLD),
    DEPENDENCY_STARTS("a dependency was not running, and starts now", Origin.WORLD),
    PARTNER_GONE(
            "it must run together with a resource that has to be interrupted, or can't run",
            Origin.WORLD),
    ORDERED_STOP("an ordering 'stop … then stop …' requires it", Origin.WORLD),
    UNFENCING("its node must be unfenced again, and it stays there", Origin.WORLD),
    INNER_RESOURCE_FAILED("a resource inside it has failed", Origin.WORLD),
    DEPENDENCY_MOVES("a dependency moves, and neither of them can migrate", Origin.PLAN),
    HOST_RESTARTS("the connection, container or VM it runs in is interrupted", Origin.WORLD);

    /// Whether it is forced from outside, or the plan chose it to give a resource a better node.
    enum Origin {
        WORLD,
        PLAN
    }

    private final String text;
    private final Origin origin;

    Necessity(String text, Origin origin) {
        this.text = text;
        this.origin = origin;
    }

    Origin origin() {
        return origin;
    }

    @Override
    public String toString() {
        return text;
    }
}
