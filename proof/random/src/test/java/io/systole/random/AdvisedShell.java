package io.systole.random;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.LenientParser;
import io.systole.model.Policy;
import io.systole.simulator.Modification;
import io.systole.simulator.Simulation;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Applies an advised command to a CIB, as the real tool would. It reads only the command's text.
public record AdvisedShell(Element cib, Policy policy) {
    private static final Pattern WORD = Pattern.compile("'((?:[^']|'\\\\'')*)'|(\\S+)");

    private static final String READING =
            "systole (why-not|history|fence status|maintenance status).*|systole .* --plan|stonith_admin --list-registered|crm_mon .*";

    /// Empty for a command that it does not know.
    public Optional<AdvisedShell> run(String command) {
        List<String> words =
                WORD.matcher(command)
                        .results()
                        .map(it ->
                                it.group(2) != null
                                        ? it.group(2)
                                        : it.group(1).replace("'\\''", "'"))
                        .toList();
        if (command.equals("systole scheduler policy continuity"))
            return Optional.of(new AdvisedShell(cib, Policy.CONTINUITY));
        if (command.matches(READING)) return Optional.of(this);
        return Optional.ofNullable(changed(words)).map(it -> new AdvisedShell(it, policy));
    }

    private @Nullable Element changed(List<String> words) {
        UnaryOperator<String> after = option -> words.get(words.indexOf(option) + 1);
        return switch (words.get(0) + " " + words.get(1)) {
            case "pcs resource", "pcs node", "pcs property", "pcs constraint" -> byPcs(words);
            case "systole start" -> meta(words.get(2), "target-role", "Started");
            case "systole maintenance" -> meta(words.get(3), "is-managed", "true");
            case "systole unpin" -> cleared(words.get(2));
            case "systole undrain" -> attribute(words.subList(2, words.size()), "standby");
            case "systole cleanup" -> cleaned(words.get(2), words.subList(3, words.size()));
            case "crm_resource --cleanup" ->
                    cleaned(after.apply("--resource"), List.of(after.apply("--node")));
            case "systole fence" -> after(new Modification.NodeDown(words.get(3)));
            case "crm_simulate --node-up" -> after(new Modification.NodeUp(words.get(2)));
            case "crm_ticket --ticket" ->
                    after(
                            new Modification.Ticket(
                                    words.get(2),
                                    words.contains("--grant")
                                            ? Modification.TicketEvent.GRANT
                                            : Modification.TicketEvent.ACTIVATE));
            case "crm_resource --clear" ->
                    without(it ->
                            it.id().startsWith("cli-")
                                    && it.selfAndDescendants()
                                            .anyMatch(part -> part.is("date_expression")));
            case "systole pin" -> preferred(words, "INFINITY");
            case "systole migrate", "systole relocate" -> preferred(words, "100000");
            case "crm_resource --resource" ->
                    words.contains("--clear")
                            ? cleared(words.get(2))
                            : set(
                                    resource(words.get(2)),
                                    words.contains("--meta")
                                            ? "meta_attributes"
                                            : "instance_attributes",
                                    after.apply("--set-parameter"),
                                    after.apply("--parameter-value"));
            case "crm_attribute --type" -> {
                String section = words.get(2);
                if (words.contains("--delete"))
                    yield change(
                            cib,
                            it -> it.is(section),
                            it -> erased(it, pair -> isPair(pair, after.apply("--name"))));
                yield set(
                        it -> it.is(section),
                        section.equals("crm_config") ? "cluster_property_set" : "meta_attributes",
                        after.apply("--name"),
                        after.apply("--update"));
            }
            case "crm_attribute --node" ->
                    words.contains("--delete")
                            ? attribute(List.of(words.get(2)), after.apply("--name"))
                            : set(
                                    node(words.get(2)),
                                    words.contains("--utilization")
                                            ? "utilization"
                                            : "instance_attributes",
                                    after.apply("--name"),
                                    after.apply("--update"));
            case "cibadmin --create" -> constraints(all -> all.adding(xml(words.getLast())));
            case "cibadmin --delete" -> without(it -> it.id().equals(xml(words.getLast()).id()));
            case "cibadmin --modify" ->
                    words.contains("--allow-create")
                            ? withOperation(words.getLast())
                            : modified(xml(words.getLast()));
            default -> null;
        };
    }

    private @Nullable Element byPcs(List<String> words) {
        String[] pair = words.getLast().split("=", 2);
        return switch (words.get(1) + " " + words.get(2)) {
            case "resource meta" -> meta(words.get(3), pair[0], pair[1]);
            case "resource defaults" ->
                    set(it -> it.is("rsc_defaults"), "meta_attributes", pair[0], pair[1]);
            case "node utilization" -> set(node(words.get(3)), "utilization", pair[0], pair[1]);
            case "property set" ->
                    set(it -> it.is("crm_config"), "cluster_property_set", pair[0], pair[1]);
            case "constraint delete" -> without(it -> it.id().equals(words.get(3)));
            case "constraint location" ->
                    constraints(all ->
                            all.adding(
                                    Element.of(
                                            "rsc_location",
                                            "id",
                                            "advised-" + pair[0],
                                            "rsc",
                                            words.get(3),
                                            "node",
                                            pair[0],
                                            "score",
                                            pair[1])));
            default -> null;
        };
    }

    private static Element xml(String text) {
        Element element = Element.of(text.substring(1, text.indexOf(' ')));
        for (MatchResult it :
                Pattern.compile("([\\w-]+)=\"([^\"]*)\"").matcher(text).results().toList())
            element = element.with(it.group(1), it.group(2));
        return element;
    }

    private Element modified(Element update) {
        return change(
                cib,
                it -> it.is(update.name()) && it.id().equals(update.id()),
                old -> {
                    Element changed = old;
                    for (String name : update.attributes().keySet())
                        changed = changed.with(name, update.attribute(name, ""));
                    return changed;
                });
    }

    private Element preferred(List<String> words, String score) {
        String id = "cli-prefer-" + words.get(2);
        return new AdvisedShell(without(it -> it.id().equals(id)), policy)
                .constraints(all ->
                        all.adding(
                                Element.of("rsc_location", "id", id, "rsc", words.get(2))
                                        .with("node", words.get(3))
                                        .with("score", score)));
    }

    private Element cleared(String resource) {
        return without(it ->
                it.id().equals("cli-prefer-" + resource)
                        || it.id().startsWith("cli-ban-" + resource + "-on-"));
    }

    private Element without(Predicate<Element> which) {
        return constraints(
                all -> all.withChildren(all.children().stream().filter(which.negate()).toList()));
    }

    private Element constraints(UnaryOperator<Element> how) {
        return change(cib, it -> it.is("constraints"), how);
    }

    private Element meta(String resource, String name, String value) {
        return set(resource(resource), "meta_attributes", name, value);
    }

    private static Predicate<Element> resource(String id) {
        return it ->
                it.id().equals(id)
                        && List.of("primitive", "group", "clone", "master", "bundle")
                                .contains(it.name());
    }

    private Element withOperation(String primitive) {
        Element operation = xml(primitive.substring(primitive.indexOf("<op ")));
        return change(
                cib,
                resource(xml(primitive.substring(0, primitive.indexOf('>'))).id()),
                it ->
                        erased(it, old -> old.id().equals(operation.id()))
                                .changingChild("operations", all -> all.adding(operation)));
    }

    private Element after(Modification event) {
        return Simulation.modified(CibReader.fromTree(cib), List.of(event), Instant.EPOCH).root();
    }

    /// Deletes it, whether it is permanent or transient.
    private Element attribute(List<String> nodes, String name) {
        return change(cib, it -> isOf(it, nodes), it -> erased(it, pair -> isPair(pair, name)));
    }

    /// The probe that follows finds the resource running unless its last operation has failed.
    ///
    /// @param nodes none for all
    private Element cleaned(String resource, List<String> nodes) {
        String own = Pattern.quote(resource) + "(:\\d+)?";
        return change(
                cib,
                it -> nodes.isEmpty() ? it.is("node_state") : isOf(it, nodes),
                node ->
                        erased(
                                change(
                                        node,
                                        it -> it.is("lrm_resource") && it.id().matches(own),
                                        it ->
                                                hasEndedWell(it)
                                                        ? erased(
                                                                it,
                                                                op ->
                                                                        op.id()
                                                                                .endsWith(
                                                                                        "_last_failure_0"))
                                                        : it.withChildren(List.of())),
                                it ->
                                        it.attribute("name", "")
                                                .matches(
                                                        "(fail-count|last-failure)-"
                                                                + own
                                                                + "(#.*)?")));
    }

    private static boolean hasEndedWell(Element history) {
        return history.children().stream()
                .max(
                        Comparator.comparingLong(it ->
                                LenientParser.integer(it.attribute("call-id", "")).orElse(-1)))
                .filter(it -> it.attribute("rc-code", "").matches("[08]"))
                .isPresent();
    }

    private static boolean isOf(Element element, List<String> nodes) {
        return (element.is("node") || element.is("node_state"))
                && nodes.stream()
                        .anyMatch(element.attribute("uname", element.id())::equalsIgnoreCase);
    }

    private static boolean isPair(Element element, String name) {
        return element.is("nvpair") && element.attribute("name", "").equals(name);
    }

    private static Element erased(Element element, Predicate<Element> which) {
        return element.withChildren(
                element.children().stream()
                        .filter(which.negate())
                        .map(it -> erased(it, which))
                        .toList());
    }

    private static Predicate<Element> node(String name) {
        return it -> it.is("node") && it.attribute("uname", "").equalsIgnoreCase(name);
    }

    /// In a new block, which outranks all others.
    private Element set(Predicate<Element> owner, String block, String name, String value) {
        return change(
                cib,
                owner,
                it -> {
                    var others =
                            it.children().stream()
                                    .map(child ->
                                            child.is(block)
                                                    ? erased(child, pair -> isPair(pair, name))
                                                    : child)
                                    .toList();
                    String id = "advised-" + it.id() + name;
                    return it.withChildren(others)
                            .adding(
                                    Element.of(block, "id", id, "score", "INFINITY")
                                            .adding(Element.pair(id + "-pair", name, value)));
                });
    }

    private static Element change(
            Element element, Predicate<Element> which, UnaryOperator<Element> how) {
        return which.test(element)
                ? how.apply(element)
                : element.withChildren(
                        element.children().stream().map(it -> change(it, which, how)).toList());
    }
}
