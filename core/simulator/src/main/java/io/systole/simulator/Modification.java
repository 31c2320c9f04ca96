package io.systole.simulator;

/// An event or setting that a simulation applies to its copy of the CIB before scheduling, such as a node failure or a standby.
public sealed interface Modification {
    /// Describes the change in a line.
    String describe();

    record Quorum(String value) implements Modification {
        @Override
        public String describe() {
            return "Setting quorum: " + value;
        }
    }

    record Watchdog(String value) implements Modification {
        @Override
        public String describe() {
            return "Setting watchdog: " + value;
        }
    }

    /// The node joins.
    record NodeUp(String node) implements Modification {
        @Override
        public String describe() {
            return "Bringing node " + node + " online";
        }
    }

    /// The node leaves the cluster in an orderly way.
    record NodeDown(String node) implements Modification {
        @Override
        public String describe() {
            return "Taking node " + node + " offline";
        }
    }

    /// The node is lost.
    record NodeFail(String node) implements Modification {
        @Override
        public String describe() {
            return "Failing node " + node;
        }
    }

    record Ticket(String ticket, TicketEvent event) implements Modification {
        @Override
        public String describe() {
            return switch (event) {
                case GRANT -> "Granting ticket " + ticket;
                case REVOKE -> "Revoking ticket " + ticket;
                case STANDBY -> "Making ticket " + ticket + " standby";
                case ACTIVATE -> "Activating ticket " + ticket;
            };
        }
    }

    enum TicketEvent {
        GRANT,
        REVOKE,
        STANDBY,
        ACTIVATE
    }

    /// Injects the result of an operation: `RSC_TASK_INTERVAL@NODE=RC`.
    record OperationResult(String specification) implements Modification {
        @Override
        public String describe() {
            return "Injecting " + specification + " into the configuration";
        }
    }

    /// The node goes into standby, or returns from it.
    record Standby(String node, Switch position) implements Modification {
        @Override
        public String describe() {
            return switch (position) {
                case ON -> "Putting node " + node + " on standby";
                case OFF -> "Taking node " + node + " off standby";
            };
        }
    }

    enum Switch {
        ON,
        OFF
    }

    /// Sets a permanent node attribute.
    record NodeAttribute(String node, String name, String value) implements Modification {
        @Override
        public String describe() {
            return "Setting attribute " + name + "=" + value + " of node " + node;
        }
    }

    /// The resource is moved to the node, as by a location constraint with score INFINITY.
    record Preference(String resource, String node) implements Modification {
        @Override
        public String describe() {
            return "Moving " + resource + " to " + node;
        }
    }
}
