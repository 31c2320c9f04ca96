package io.systole.cib.validation;

import io.systole.cib.Problem.Severity;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.document.Element;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.SpellingSuggestion;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates the resources in a CIB: their kind, their agent or template, and their meta-attributes.
final class ResourceValidator {
    private static final Set<String> KINDS =
            Set.of("primitive", "group", "clone", "master", "bundle", "template");
    private static final Set<String> BOOLEANS =
            Set.of(
                    "is-managed",
                    "critical",
                    "maintenance",
                    "allow-migrate",
                    "allow-unhealthy-nodes",
                    "notify",
                    "interleave",
                    "migration-throttle",
                    "ordered",
                    "collocated",
                    "globally-unique",
                    "promotable");
    private static final Set<String> TRUE_UNLESS_FALSE = Set.of("ordered", "collocated");
    private static final Set<String> SCORES =
            Set.of("priority", "resource-stickiness", "migration-threshold");
    private static final Set<String> OTHER_META_ATTRIBUTES =
            Set.of(
                    "target-role",
                    "multiple-active",
                    "failure-timeout",
                    "requires",
                    "clone-max",
                    "clone-min",
                    "clone-node-max",
                    "promoted-max",
                    "promoted-node-max",
                    "master-max",
                    "master-node-max",
                    "container-attribute-target",
                    "remote-node",
                    "remote-addr",
                    "remote-port",
                    "remote-connect-timeout",
                    "remote-allow-migrate",
                    "balance",
                    "on-drain",
                    "on-move",
                    "on-preference",
                    "on-network-loss",
                    "uses-storage",
                    "on-change",
                    "monitor-retries",
                    "migration-attempts",
                    "migration-backoff",
                    "migration-backoff-max",
                    "migration-max-pause",
                    "migration-check",
                    "service-check",
                    "boot-time",
                    "service-check-timeout",
                    "on-migration-check-fail");
    private static final AllowedValues MULTIPLE_ACTIVE =
            AllowedValues.of("stop_start", "stop_only", "stop_unexpected", "block");
    private static final AllowedValues ON_CHANGE = AllowedValues.of("restart", "keep");
    private static final AllowedValues REQUIRES =
            AllowedValues.of("nothing", "quorum", "fencing", "unfencing");

    private static final String IGNORED = "The meta-attribute is ignored.";
    private static final String NO_AGENT = "It is used anyway, but no host can find its agent.";

    private final DefinedNames names;
    private final ProblemCollector problems;
    private final SpellingSuggestion templates;
    private final SpellingSuggestion metaAttributes =
            new SpellingSuggestion(
                    Stream.of(BOOLEANS, SCORES, OTHER_META_ATTRIBUTES)
                            .flatMap(Set::stream)
                            .sorted()
                            .toList());

    private ResourceValidator(DefinedNames names, ProblemCollector problems) {
        this.names = names;
        this.problems = problems;
        this.templates = new SpellingSuggestion(names.templates());
    }

    static void check(Element root, DefinedNames names, ProblemCollector problems) {
        var validator = new ResourceValidator(names, problems);
        var configuration = root.child("configuration");
        for (Element element :
                configuration
                        .flatMap(it -> it.child("resources"))
                        .map(Element::children)
                        .orElse(List.of())) {
            if (KINDS.contains(kind(element))) validator.checkResource(element);
            else
                problems.warning(
                        element,
                        "there is no resource kind <" + element.name() + ">",
                        ElementLabel.ignored(element));
        }
        configuration
                .flatMap(it -> it.child("rsc_defaults"))
                .ifPresent(it -> validator.checkMetaAttributes(it, "resource defaults"));
    }

    private static String kind(Element element) {
        return element.name().toLowerCase(Locale.ROOT);
    }

    private void checkResource(Element element) {
        checkMetaAttributes(element, ElementLabel.of(element));
        switch (kind(element)) {
            case "primitive" -> checkPrimitive(element);
            case "template" -> checkAgent(element);
            case "group" -> checkGroup(element);
            case "clone", "master" -> checkClone(element);
            case "bundle" -> checkBundle(element);
            default -> throw new IllegalStateException("no resource: " + element);
        }
        OperationValidator.check(element, problems);
    }

    private void checkPrimitive(Element element) {
        String template = element.attribute("template", "");
        if (template.isEmpty()) {
            checkAgent(element);
        } else if (template.equals(element.id())) {
            problems.ignored(element, "it names itself as its template");
        } else if (!names.isTemplate(template)) {
            problems.ignored(
                    element,
                    "there is no template '%s'".formatted(template),
                    templates.advice(template));
        }
    }

    private void checkAgent(Element element) {
        String subject = ElementLabel.of(element);
        boolean isOcf = element.attribute("class", "").equalsIgnoreCase("ocf");
        if (element.attribute("class", "").isEmpty()) {
            problems.error(
                    element,
                    subject + ": the class is missing",
                    NO_AGENT,
                    "The class of an OCF agent is 'ocf'.");
        }
        if (isOcf && element.attribute("provider", "").isEmpty()) {
            problems.error(
                    element,
                    subject + ": an OCF agent needs a provider",
                    NO_AGENT,
                    "Often the provider is 'heartbeat' or 'pacemaker'.");
        }
        if (element.attribute("type", "").isEmpty()) {
            problems.error(
                    element,
                    subject + ": the type is missing",
                    NO_AGENT,
                    "The type is the agent's name, such as 'VirtualDomain'.");
        }
    }

    private void checkGroup(Element element) {
        var members =
                element.children().stream()
                        .filter(child -> kind(child).equals("primitive"))
                        .toList();
        if (members.isEmpty()) problems.ignored(element, "it has no members");
        members.forEach(this::checkResource);
    }

    private void checkClone(Element element) {
        var children =
                element.children().stream()
                        .filter(child ->
                                kind(child).equals("primitive") || kind(child).equals("group"))
                        .toList();
        if (children.isEmpty()) {
            problems.ignored(
                    element, "there is nothing to copy", "It needs a primitive or a group in it.");
        } else if (children.size() > 1) {
            problems.error(
                    children.get(1),
                    "%s: only the first of its children is copied"
                            .formatted(ElementLabel.of(element)),
                    "The others are ignored.",
                    "Maybe they are meant to be a group.");
        }
        children.forEach(this::checkResource);
    }

    private void checkInstanceLimit(Setting setting, int most) {
        if (LenientParser.atLeast(setting.text(), 0) <= most) return;
        problems.warning(
                setting.at(),
                setting.message("%s is too high: '%s'"),
                "%d is used, because each copy takes memory and time in every decision."
                        .formatted(most),
                "Ask for as many as the nodes can run.");
    }

    private void checkBundle(Element element) {
        for (String engine : BundleDefinition.ENGINES) {
            element.child(engine)
                    .flatMap(it -> Setting.of(it, ElementLabel.of(element), "replicas"))
                    .ifPresent(it -> checkInstanceLimit(it, BundleDefinition.MAX_REPLICAS));
        }
        if (BundleDefinition.ENGINES.stream().allMatch(engine -> element.child(engine).isEmpty()))
            problems.ignored(
                    element, "it has no container", "It needs <podman> or <docker> in it.");
        var primitive = element.child("primitive");
        if (primitive.isEmpty()) return;
        checkResource(primitive.get());
        var network = element.child("network");
        boolean reachable =
                network.isPresent()
                        && (network.get().attribute("ip-range-start").isPresent()
                                || network.get().attribute("control-port").isPresent());
        if (!reachable)
            problems.ignored(
                    element,
                    "there is no way to reach what runs in its containers",
                    "Give its <network> an ip-range-start or a control-port.");
    }

    /// Checks the owner's meta-attributes. Of its blocks of instance attributes, only the scores are checked.
    private void checkMetaAttributes(Element owner, String subject) {
        owner.children("meta_attributes")
                .forEach(block -> {
                    problems.score(Severity.WARNING, block, "score", "The score is ignored.");
                    block.children("nvpair").forEach(pair -> checkMetaAttribute(pair, subject));
                });
        owner.children("instance_attributes")
                .forEach(block ->
                        problems.score(Severity.WARNING, block, "score", "The score is ignored."));
    }

    private void checkMetaAttribute(Element pair, String subject) {
        String name = pair.attribute("name", "");
        @Nullable String value = pair.attributes().get("value");
        // These values ask for the default, so there is nothing to check.
        if (value == null
                || value.equalsIgnoreCase("#default")
                || value.equalsIgnoreCase("default")) return;
        checkMetaAttributeName(pair, subject, name);
        var setting = new Setting(pair, subject, name, value);
        if (BOOLEANS.contains(name))
            problems.bool(
                    Severity.WARNING,
                    setting,
                    TRUE_UNLESS_FALSE.contains(name)
                            ? "It counts as true."
                            : "It counts as false.");
        if (SCORES.contains(name)) problems.score(Severity.WARNING, setting, IGNORED);
        switch (name) {
            case "target-role" ->
                    problems.oneOf(Severity.ERROR, setting, OperationValidator.ROLES, IGNORED);
            case "multiple-active" ->
                    problems.oneOf(
                            Severity.WARNING,
                            setting.called(name + " policy"),
                            MULTIPLE_ACTIVE,
                            IGNORED);
            case "requires" ->
                    problems.oneOf(
                            Severity.WARNING, setting.called("requirement"), REQUIRES, IGNORED);
            case "on-change" ->
                    problems.oneOf(
                            Severity.WARNING,
                            setting.called("value of " + name),
                            ON_CHANGE,
                            IGNORED);
            case "on-network-loss" ->
                    problems.oneOf(
                            Severity.WARNING,
                            setting.called(name + " policy"),
                            AllowedValues.of("migrate", "ignore"),
                            IGNORED);
            case "on-preference" ->
                    problems.oneOf(
                            Severity.WARNING,
                            setting.called(name + " policy"),
                            AllowedValues.of("live", "relocate"),
                            IGNORED);
            case "uses-storage" -> {
                for (String id : value.split("[ ,]+"))
                    if (!id.isEmpty() && !id.equals("none") && !names.isResource(id))
                        problems.warning(
                                pair,
                                "%s: %s names '%s', which is no resource"
                                        .formatted(subject, name, id),
                                "Its storage is detected as without the meta-attribute.",
                                "List the ids of its storage, or say 'none'.");
            }
            case "clone-max" -> checkInstanceLimit(setting, CloneDefinition.MAX_INSTANCES);
            case "monitor-retries" -> {
                if (!value.strip().matches("[0-9]"))
                    problems.warning(
                            pair,
                            setting.message("%s is not a number from 0 to 9: '%s'"),
                            "The nearest such number is used, or else the default.",
                            "It sets how often a failed monitor is repeated.");
            }
            case "failure-timeout", "boot-time" -> {
                if (Interval.parse(value).isEmpty()) {
                    problems.warning(
                            pair,
                            setting.message("%s is not a duration: '%s'"),
                            IGNORED,
                            OperationValidator.INTERVAL_EXAMPLES);
                }
            }
            default -> {}
        }
    }

    /// Unknown meta-attributes are allowed. Only those that look misspelled are reported.
    private void checkMetaAttributeName(Element pair, String subject, String name) {
        if (BOOLEANS.contains(name)
                || SCORES.contains(name)
                || OTHER_META_ATTRIBUTES.contains(name)) return;
        String near = metaAttributes.nearest(name).orElse(null);
        if (near != null)
            problems.warning(
                    pair,
                    "%s: there is no meta-attribute '%s'".formatted(subject, name),
                    IGNORED,
                    "Maybe you mean '%s'.".formatted(near));
    }
}
