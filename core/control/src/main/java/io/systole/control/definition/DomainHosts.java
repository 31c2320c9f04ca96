package io.systole.control.definition;

import io.systole.model.NodeName;
import java.util.List;

/// The files and hypervisors of the hosts, as root sees them. To be used by any thread.
public interface DomainHosts {
    enum Verb {
        /// Prints lines of `FACT DOMAIN FILE`, separated by tabs; see [DomainFact]. The text lists further definitions, one a line.
        LIST,
        /// Prints the XML with which libvirt would start the domain.
        DUMP,
        /// Prints the XML of the domain as it runs.
        DUMP_LIVE,
        READ,
        /// Prints `TYPE PATH` for a path, or for `POOL/VOLUME`: `block`, `network` or the type of the file system, and the path
        /// without links. A missing file has the type of its directory.
        LOCATE,
        /// Checks the text against libvirt's schema, if libvirt is installed.
        VALIDATE,
        /// Replaces the file atomically by the text, and keeps the former content as `FILE.previous`.
        WRITE,
        DISABLE_AUTOSTART,
        /// Runs the check of a resource's service, and prints what `check-guest now` does.
        CHECK
    }

    /// @param subject a domain or a path
    record Call(Verb verb, String subject, String text) {
        public Call(Verb verb, String subject) {
            this(verb, subject, "");
        }
    }

    enum Outcome {
        OK,
        ABSENT,
        FAILED,
        UNREACHABLE
    }

    /// @param text the output, or the error
    record Reply(Outcome outcome, String text) {
        public boolean isOk() {
            return outcome == Outcome.OK;
        }

        public boolean isError() {
            return outcome == Outcome.FAILED || outcome == Outcome.UNREACHABLE;
        }
    }

    /// Whether this program runs as root.
    boolean isAllowed();

    /// Makes the calls in their order, over one connection, and returns a reply for each.
    List<Reply> ask(NodeName host, List<Call> calls);
}
