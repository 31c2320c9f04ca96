package io.systole.random;

import io.systole.cib.document.Edit;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.Scheduler;
import io.systole.simulator.remedy.Advice;
import io.systole.simulator.remedy.Goal;
import io.systole.simulator.remedy.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the five conditions under which a fix may be offered. It applies the advised command with [AdvisedShell] and reads the
/// constraints from the XML, so it shares no code with the product's gate.
final class AdviceJudge {
    private final Schedule original;
    private final AdvisedShell shell;

    AdviceJudge(Schedule original) {
        this.original = original;
        this.shell = new AdvisedShell(original.input().cib().root(), original.input().policy());
    }

    /// Whether all of the way is commands that change the configuration.
    boolean understands(Way way) {
        return commands(way).size() == way.remedies().size() && applied(commands(way)).isPresent();
    }

    /// @return the broken conditions
    List<String> judge(Way way, Advice advice) {
        List<String> commands = commands(way);
        var faults = new ArrayList<String>();
        AdvisedShell result = applied(commands).orElseThrow();
        Schedule plan = plan(result);
        broken(plan, result).forEach(it -> faults.add("1: breaks " + it.id()));
        for (String command : commands) {
            List<Element> changed = changedConstraints(shell.run(command).orElseThrow());
            if (changed.size() > 1) faults.add("2: changes " + changed.size() + " constraints");
            if (changed.stream().anyMatch(it -> !testedAttributes(it).isEmpty())
                    || writesAttributeOfProgram(command)) faults.add("3: overrides a program");
        }
        if (commands.stream().anyMatch(it -> isSpare(it, commands, plan, advice.goal())))
            faults.add("4: has a needless step");
        if (advice.ways().getFirst().equals(way) && hasMilder(commands, plan, advice))
            faults.add("5: is not the mildest");
        return faults;
    }

    private static List<String> commands(Way way) {
        return way.command().isEmpty() ? List.of() : List.of(way.command().split(" && "));
    }

    private Optional<AdvisedShell> applied(List<String> commands) {
        Optional<AdvisedShell> result = Optional.of(shell);
        for (String command : commands) result = result.flatMap(it -> it.run(command));
        return result;
    }

    private Schedule plan(AdvisedShell state) {
        return Scheduler.schedule(
                CibReader.understand(state.cib()), original.input().now(), state.policy());
    }

    private static Stream<Element> constraints(AdvisedShell state) {
        return state.cib()
                .everything()
                .filter(it -> it.is("constraints"))
                .flatMap(it -> it.children().stream());
    }

    private List<Element> changedConstraints(AdvisedShell after) {
        return constraints(shell)
                .filter(it -> constraints(after).noneMatch(other -> Edit.same(it, other)))
                .toList();
    }

    private List<Element> broken(Schedule plan, AdvisedShell result) {
        List<Element> changed = changedConstraints(result);
        var pairs = new ColocationPairs(shell.cib());
        return constraints(shell)
                .filter(it -> it.is("rsc_colocation"))
                .filter(it ->
                        pairs.of(it).stream()
                                .anyMatch(pair -> isBrokenBy(pair, plan, changed.contains(it))))
                .toList();
    }

    /// Only an anti-colocation may be relaxed, by a command of its own.
    private boolean isBrokenBy(Element colocation, Schedule plan, boolean isChanged) {
        String score = colocation.attribute("score", "0");
        boolean isApart = score.startsWith("-");
        if (score.equals("0")
                || colocation.attribute("node-attribute").isPresent()
                || (isApart && isChanged)) return false;
        Optional<Boolean> before = holds(colocation, original, isApart);
        return before.orElse(score.contains("INFINITY"))
                && !holds(colocation, plan, isApart).orElse(true);
    }

    /// Empty if there is nothing to keep together or apart.
    private static Optional<Boolean> holds(Element colocation, Schedule plan, boolean isApart) {
        List<NodeName> own =
                nodes(plan, colocation.attribute("rsc", ""), colocation.attribute("rsc-role", ""));
        List<NodeName> other =
                nodes(
                        plan,
                        colocation.attribute("with-rsc", ""),
                        colocation.attribute("with-rsc-role", ""));
        if (own.isEmpty() || (isApart && other.isEmpty())) return Optional.empty();
        return Optional.of(isApart ? Collections.disjoint(own, other) : other.containsAll(own));
    }

    /// Without the nodes inside bundles, for which their containers stand.
    private static List<NodeName> nodes(Schedule plan, String resource, String role) {
        boolean isPromoted = role.matches("(?i)promoted|master");
        return plan.explanation().outcomes(resource).stream()
                .filter(it -> !isPromoted || it.role() == Role.PROMOTED)
                .flatMap(it -> it.after().stream())
                .map(it ->
                        it.value().startsWith(resource + "-") ? container(plan, resource, it) : it)
                .toList();
    }

    private static NodeName container(Schedule plan, String bundle, NodeName node) {
        String number = node.value().substring(bundle.length());
        return plan.explanation().outcomes(bundle).stream()
                .filter(it ->
                        it.resource().matches(".*-(docker|podman|rkt)" + Pattern.quote(number)))
                .flatMap(it -> it.after().stream())
                .findFirst()
                .orElse(node);
    }

    private static List<String> testedAttributes(Element element) {
        return element.everything()
                .flatMap(it ->
                        it
                                .attribute(it.is("expression") ? "attribute" : "score-attribute")
                                .stream())
                .filter(it -> !it.startsWith("#") || it.startsWith("#health"))
                .toList();
    }

    private boolean writesAttributeOfProgram(String command) {
        Matcher name =
                Pattern.compile("crm_attribute --node \\S+ --name '?([^ ']+)").matcher(command);
        return name.find()
                && (name.group(1).matches("#health.*|master-.*")
                        || testedAttributes(shell.cib()).contains(name.group(1)));
    }

    /// A move must also last, which one plan does not show.
    private boolean isSpare(String spare, List<String> commands, Schedule full, Goal goal) {
        if (commands.size() == 1
                || commands.stream().anyMatch(it -> it.matches("systole (migrate|relocate) .*")))
            return false;
        return works(commands.stream().filter(it -> !it.equals(spare)).toList(), full, goal);
    }

    private boolean works(List<String> commands, Schedule full, Goal goal) {
        AdvisedShell result = applied(commands).orElseThrow();
        Schedule plan = plan(result);
        return goal.isMet(plan.explanation())
                && plan.stays().size() <= full.stays().size()
                && broken(plan, result).isEmpty();
    }

    /// A deletion is too harsh if a finite score or an optional ordering works in its place; and so is a change of policy.
    private boolean hasMilder(List<String> commands, Schedule full, Advice advice) {
        for (String command : commands) {
            if (command.contains("scheduler policy")
                    && advice.ways().stream()
                            .anyMatch(it ->
                                    it.held().isEmpty()
                                            && it.command().matches("cibadmin --modify [^&]*")
                                            && it.harm().compareTo(advice.ways().getFirst().harm())
                                                    < 0)) return true;
            if (!command.startsWith("cibadmin --delete")) continue;
            Element deleted = changedConstraints(shell.run(command).orElseThrow()).getFirst();
            String score = deleted.attribute("score", "");
            String milder =
                    deleted.is("rsc_order") && score.isEmpty()
                            ? "kind=\"Optional\""
                            : score.equals("-INFINITY") && deleted.is("rsc_colocation")
                                    ? "score=\"-5000\""
                                    : score.matches("\\+?INFINITY")
                                                    && deleted.is("rsc_location")
                                                    && !deleted.id().startsWith("cli-")
                                            ? "score=\"50\""
                                            : "";
            String instead =
                    "cibadmin --modify --xml-text '<%s id=\"%s\" %s/>'"
                            .formatted(deleted.name(), deleted.id(), milder);
            if (!milder.isEmpty()
                    && works(
                            commands.stream().map(it -> it.equals(command) ? instead : it).toList(),
                            full,
                            advice.goal())) return true;
        }
        return false;
    }
}
