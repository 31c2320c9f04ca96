package io.systole.random;

import io.systole.cib.document.Element;
import io.systole.model.Policy;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Applies an advised command to a CIB, as the real tool would. It reads only the command's text.
record AdvisedShell(Element cib, Policy policy) {
    private static final Pattern WORD = Pattern.compile("'((?:[^']|'\\\\'')*)'|(\\S+)");

    /// Empty for a command that changes no configuration, such as a clean-up.
    Optional<AdvisedShell> run(String command) {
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
        return Optional.ofNullable(changed(words)).map(it -> new AdvisedShell(it, policy));
    }

    private @Nullable Element changed(List<String> words) {
        UnaryOperator<String> after = option -> words.get(words.indexOf(option) + 1);
        return switch (words.get(0) + " " + words.get(1)) {
            case "systole start" -> meta(words.get(2), "target-role", "Started");
            case "systole maintenance" -> meta(words.get(3), "is-managed", "true");
            case "systole unpin" -> cleared(words.get(2));
            case "systole undrain" ->
                    set(node(words.get(2)), "instance_attributes", "standby", "off");
            case "systole pin" -> preferred(words, "INFINITY");
            case "systole migrate", "systole relocate" -> preferred(words, "100000");
            case "crm_resource --resource" ->
                    words.contains("--clear")
                            ? cleared(words.get(2))
                            : meta(
                                    words.get(2),
                                    after.apply("--set-parameter"),
                                    after.apply("--parameter-value"));
            case "crm_attribute --name", "crm_attribute --type" ->
                    words.contains("rsc_defaults")
                            ? set(
                                    it -> it.is("rsc_defaults"),
                                    "meta_attributes",
                                    after.apply("--name"),
                                    after.apply("--update"))
                            : set(
                                    it -> it.is("crm_config"),
                                    "cluster_property_set",
                                    after.apply("--name"),
                                    after.apply("--update"));
            case "crm_attribute --node" ->
                    words.contains("--lifetime")
                            ? null
                            : set(
                                    node(words.get(2)),
                                    words.contains("--utilization")
                                            ? "utilization"
                                            : "instance_attributes",
                                    after.apply("--name"),
                                    words.contains("--delete") ? "off" : after.apply("--update"));
            case "cibadmin --create" -> constraints(all -> all.adding(xml(words.getLast())));
            case "cibadmin --delete" -> without(it -> it.id().equals(xml(words.getLast()).id()));
            case "cibadmin --modify" -> modified(xml(words.getLast()));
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
                    for (String name : List.of("kind", "score"))
                        if (update.attribute(name).isPresent())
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
        return set(
                it ->
                        it.id().equals(resource)
                                && List.of("primitive", "group", "clone", "master", "bundle")
                                        .contains(it.name()),
                "meta_attributes",
                name,
                value);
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
                                                    ? child.withChildren(
                                                            child.children().stream()
                                                                    .filter(pair ->
                                                                            !pair.attribute(
                                                                                            "name",
                                                                                            "")
                                                                                    .equals(name))
                                                                    .toList())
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
