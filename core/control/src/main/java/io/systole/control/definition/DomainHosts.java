package io.systole.control.definition;

import io.systole.model.NodeName;
import java.util.List;

/// Root access to the definition files and hypervisors of the hosts, by a fixed set of [Verb]s. Implementations are thread-safe.
public interface DomainHosts {
    enum Verb {
        /// Prints lines of `FACT DOMAIN FILE CONTENT`, separated by tabs; see [DomainFact]. The text lists further definitions,
        /// one a line.
        LIST,
        /// Prints the XML with which libvirt would start the domain.
        DUMP,
        /// Prints the XML of the domain as it runs.
        DUMP_LIVE,
        READ,

        /// Prints a [DefinitionCopy].
        READ_COPY,

        /// Prints the [PathLocation] of a path, or of `POOL/VOLUME`.
        LOCATE,

        /// Checks the text against libvirt's schema, if libvirt is installed.
        VALIDATE,
        /// Replaces a definition atomically, unless it has changed since it was read. It keeps the former content as
        /// `FILE.previous`. See [DefinitionCopy#write].
        WRITE,

        /// Saves the state files of the domain that the text defines, if this host runs it or has newer ones; see [StateCopy].
        SAVE_STATE,

        /// Makes libvirt reload its hooks.
        ACTIVATE_HOOK,

        /// Replaces libvirt's own definition of the domain by the text, if it has one.
        REDEFINE,

        /// Removes libvirt's own definition of the domain, if it has one. The guest keeps running, and keeps its state files.
        UNDEFINE,

        DISABLE_AUTOSTART,
        /// Runs the service check of a resource, and prints the output of `check-guest now`.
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

    /// Returns whether this program runs as root.
    boolean isAllowed();

    /// Makes the calls in their order, over one connection, and returns a reply for each.
    List<Reply> execute(NodeName host, List<Call> calls);
}
