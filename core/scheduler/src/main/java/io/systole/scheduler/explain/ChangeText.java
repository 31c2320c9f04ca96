package io.systole.scheduler.explain;

import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.explain.ResourceChange.Verb;

/// Renders the [Outcome] of a resource as an English sentence or clause.
final class ChangeText {
    private ChangeText() {}

    static String render(Outcome it) {
        if (it.change().isEmpty() && it.before().isEmpty() && !it.name().equals(it.resource()))
            return "An instance of " + it.clause() + ".";
        if (it.change().isEmpty())
            return "Nothing happens to " + it.name() + ": it " + predicate(it) + ".";
        if (it.isStuck()) return it.clause() + ".";
        if (it.is(Verb.MIGRATE) || it.is(Verb.RELOAD)) return it.clause() + ": it keeps running.";
        return it.clause()
                + ((it.is(Verb.RESTART) || it.is(Verb.RECOVER)) && it.before().size() < 2
                        ? ": it is stopped and started again."
                        : ".");
    }

    static String predicate(Outcome it) {
        if (it.change().isEmpty()) {
            if (it.after().isEmpty())
                return it.before().isEmpty() ? "stays stopped" : "goes down with its node";
            return (it.healthy() ? "stays on " : "is left as it is on ")
                    + ReasonText.list(it.after())
                    + (it.role() == Role.UNPROMOTED ? ", and is not promoted" : "");
        }
        Phrase phrase = phrase(it.change().get());
        if (it.before().size() > 1
                && it.disturbed()
                && it.healthy()
                && it.status() == Outcome.Status.HAPPENS)
            return "stops on %s and starts again on %s"
                    .formatted(NameList.and(it.before()), ReasonText.list(it.after()));
        String plain = phrase.verb() + phrase.rest();
        if (it.status() == Outcome.Status.NEVER_BEGINS)
            return "should " + plain + ", but that can never start";
        if (it.isStuck()) return "should " + plain + ", but that is impossible";
        if (it.status() == Outcome.Status.WOULD_HAPPEN) return "would " + plain;
        return (phrase.verb().equals("be") ? "is" : phrase.verb() + "s") + phrase.rest();
    }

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
