package io.systole.scheduler.result.explain;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.result.explain.ResourceChange.Verb;

/// Renders the [Outcome] of a resource as an English sentence or clause. An outcome has the nodes on which the resource is
/// active `before` and `after` the plan, and the planned `change`. Its `clause()` is the name followed by [#predicate].
final class ChangeText {
    private ChangeText() {}

    /// Returns a whole sentence, such as "web migrates live from xen1 to xen2: it keeps running."
    static String render(Outcome outcome) {
        // An instance of an anonymous clone has no name of its own in messages, so its name differs
        // from its id, `resource()`. If it stays stopped, no node identifies it either.
        if (outcome.change().isEmpty()
                && outcome.before().isEmpty()
                && !outcome.name().equals(outcome.resource()))
            return "An instance of " + outcome.clause() + ".";
        if (outcome.change().isEmpty())
            return "Nothing happens to " + outcome.name() + ": it " + predicate(outcome) + ".";
        if (outcome.isStuck()) return outcome.clause() + ".";
        if (outcome.is(Verb.MIGRATE) || outcome.is(Verb.RELOAD))
            return outcome.clause() + ": it keeps running.";
        return outcome.clause()
                + ((outcome.is(Verb.RESTART) || outcome.is(Verb.RECOVER))
                                && outcome.before().size() < 2
                        ? ": it is stopped and started again."
                        : ".");
    }

    /// Returns the words that follow the resource's name, such as "stays on xen1".
    static String predicate(Outcome outcome) {
        if (outcome.change().isEmpty()) {
            if (outcome.after().isEmpty())
                return outcome.before().isEmpty() ? "stays stopped" : "goes down with its node";
            return (outcome.healthy() ? "stays on " : "is left as it is on ")
                    + ReasonText.list(outcome.after())
                    + (outcome.role() == Role.UNPROMOTED ? ", and is not promoted" : "");
        }
        Phrase phrase = phrase(outcome.change().get());
        // A resource that is active on several nodes is stopped on all of them (`disturbed`), and
        // runs again after the plan (`healthy`).
        if (outcome.before().size() > 1
                && outcome.disturbed()
                && outcome.healthy()
                && outcome.status() == Outcome.Status.HAPPENS)
            return "stops on %s and starts again on %s"
                    .formatted(NameList.and(outcome.before()), ReasonText.list(outcome.after()));
        String plain = phrase.verb() + phrase.rest();
        if (outcome.status() == Outcome.Status.NEVER_BEGINS)
            return "should " + plain + ", but that can never start";
        if (outcome.isStuck()) return "should " + plain + ", but that is impossible";
        if (outcome.status() == Outcome.Status.WOULD_HAPPEN) return "would " + plain;
        return (phrase.verb().equals("be") ? "is" : phrase.verb() + "s") + phrase.rest();
    }

    /// A verb in its base form, and the words that follow it.
    private record Phrase(String verb, String rest) {}

    private static Phrase phrase(ResourceChange change) {
        String from = change.from().or(change::to).map(NodeName::value).orElse("");
        String to = change.to().map(NodeName::value).orElse(from);
        String way = from.equals(to) ? " on " + to : " from " + from + " to " + to;
        return switch (change.verb()) {
            case START -> new Phrase("start", way);
            case STOP -> new Phrase("stop", way);
            case RESTART -> new Phrase("restart", way);
            case RECOVER -> new Phrase("be", " recovered" + way);
            case RELOAD -> new Phrase("read", " its changed parameters" + way);
            case MOVE -> new Phrase("move", way + " by stop and start");
            case MIGRATE -> new Phrase("migrate", " live" + way);
            case PROMOTE -> new Phrase("be", " promoted" + way);
            case DEMOTE -> new Phrase("be", " demoted" + way);
            case REPROMOTE -> new Phrase("be", " demoted and promoted again" + way);
        };
    }
}
