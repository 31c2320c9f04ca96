package io.systole.control.guest.definition;

import io.systole.model.NodeName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Root access to the definition files and hypervisors of the hosts, by a fixed set of [Verb]s. Implementations are thread-safe.
public interface DomainHosts {
    enum Verb {
        /// Prints lines of `FACT DOMAIN FILE CONTENT`, separated by tabs; see [DomainFact]. The call's text lists further
        /// definition files to read, one a line.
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

        /// Checks the call's text against libvirt's schema, if libvirt is installed.
        VALIDATE,
        /// Replaces a definition file atomically, unless the file has changed since it was read. The former content is kept as
        /// `FILE.previous`. See [DefinitionCopy#write].
        WRITE,

        /// Saves the TPM state and UEFI variables of the domain that the call's text defines; see [StateCopy]. The host does so
        /// if it runs the domain, or if its files are newer than the saved ones.
        SAVE_STATE,

        /// Sets aside the saved `tpm` or `nvram`, as the subject says, of the domain that the call's text defines. The guest gets
        /// a new one at its next start.
        RESET_STATE,

        /// Checks that root can keep state copies in a directory, which need not exist. Prints who owns root's files there.
        TRY_STATE_DIRECTORY,

        /// Checks that libvirt may run Systole's hook, and leaves the host as it was.
        TRY_HOOK,

        /// Installs that hook.
        INSTALL_HOOK,

        /// If libvirt has its own definition of the domain, replaces that definition by the call's text.
        REDEFINE,

        /// If libvirt has its own definition of the domain, removes it. The guest keeps running, and keeps its state files.
        UNDEFINE,

        DISABLE_AUTOSTART,
        /// Runs `systole scheduler use systole`, with the subject `--plan` or `--yes` as its option. Absent without Systole's package.
        USE_SYSTOLE,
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
        /// Begins the error of a host that was reached, but has not finished in time.
        public static final String LATE = "no answer within ";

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

    /// Makes each host's calls, if possible on all hosts at once.
    default Map<NodeName, List<Reply>> executeAll(Map<NodeName, List<Call>> calls) {
        var replies = new LinkedHashMap<NodeName, List<Reply>>();
        calls.forEach((host, own) -> replies.put(host, execute(host, own)));
        return replies;
    }
}
