package io.systole.host.xen;

import io.systole.control.xen.XenDomain;
import io.systole.control.xen.XenDomain.State;
import io.systole.host.protocol.RootHelper;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Lists and destroys Xen domains with `xl`. Only root may run it, so the calls go through the packaged script `xen-domains`.
public final class Xl {
    private static final String SOCKET = "/run/systole-xen.sock";
    private static final Pattern ROW =
            Pattern.compile(
                    "(?m)^(\\S+) +(\\d{1,9}) +\\d+ +\\d+ +([-r][-b][-p][-s]\\S[-d]) +[\\d.]+$");

    private final RootHelper script;

    public Xl(RootHelper script) {
        this.script = script;
    }

    public static Xl ofThisHost() {
        return new Xl(RootHelper.at(SOCKET));
    }

    public List<XenDomain> list() throws IOException {
        String[] parts = script.run("xl", "list").split("(?m)^--$", -1);
        if (parts.length != 3 || !ROW.matcher(parts[1]).find())
            throw new IOException("`xl list` answers in an unknown form");
        // Drop the process ids, which could be taken for domain ids.
        List<String> sent =
                List.of((parts[0] + parts[2]).replaceAll("(?m)^(\\d+ |ok$)", "").split("\\s+"));
        return ROW.matcher(parts[1]).results().map(row -> domain(row, sent)).toList();
    }

    /// @param sent the words in the command lines of all `xl` processes that send or save a domain
    private static XenDomain domain(MatchResult row, List<String> sent) {
        String name = row.group(1);
        String id = row.group(2);
        boolean isSent =
                sent.contains(id) || sent.contains(name) || sent.contains(XenDomain.guest(name));
        return new XenDomain(name, Integer.parseInt(id), state(row.group(3)), isSent);
    }

    /// The columns: running, blocked, paused, shut down, the reason for that, dying.
    private static State state(String flags) {
        if (flags.endsWith("----")) return State.RUNNING;
        if (flags.endsWith("p---")) return State.PAUSED;
        return flags.endsWith("ss-") ? State.SUSPENDED : State.ENDED;
    }

    /// Returns the output of `xl info` and `xl list`.
    String load() throws IOException {
        return script.run("xl", "load");
    }

    /// Destroys a domain by its id, not by its name: a retried migration may have given the name to another domain.
    void destroy(XenDomain leftover) throws IOException {
        script.run("xl", "destroy " + leftover.id() + " " + leftover.name());
    }
}
