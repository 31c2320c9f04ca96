package io.systole.random.continuity;

/// A promise that a plan breaks.
record Breach(Promise promise, String resource, String how) {
    enum Promise {
        MIGRATABLE_KEEPS_RUNNING(
                "a healthy resource that can migrate to another node is not stopped"),
        DEPENDANTS_KEEP_RUNNING(
                "a resource is not interrupted if its dependencies stay or migrate live"),
        EVACUATED("a healthy resource leaves a reachable node before that is fenced"),
        NEVER_WORSE("no healthy resource is stopped that Pacemaker keeps running or migrates live"),
        HARMLESS("the plan check finds nothing"),
        APART("resources that must not share a node never do"),
        CAPACITY("no node ever exceeds its capacity"),

        COMPLETE("every plan can be completed");

        private final String text;

        Promise(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    @Override
    public String toString() {
        return promise.name() + " " + resource + ": " + how;
    }
}
