package io.systole.cli.simulate;

import io.systole.cli.command.Failure;
import io.systole.model.SpellingSuggestion;
import io.systole.scheduler.placement.observe.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Validates that the nodes and resources named in the options of `systole simulate` exist.
///
/// An unknown name causes only a warning if `crm_simulate` accepts any name for that option.
final class OptionNameValidator {
    private final List<String> nodes;
    private final List<String> resources;

    OptionNameValidator(Observation before) {
        nodes = before.nodes().stream().map(node -> node.value()).toList();
        resources = before.resources();
    }

    void check(SimulateOptions simulateOptions, Consumer<String> warn) {
        var options = simulateOptions.modifications;
        options.standby.given().forEach(this::requireNode);
        options.online.given().forEach(this::requireNode);
        options.fail.given().forEach(this::requireNode);
        for (String text : options.nodeAttribute.given())
            requireNode(text.substring(0, text.lastIndexOf(':', text.indexOf('='))));
        options.move.given().forEach(this::requireResourceAndNode);
        simulateOptions.why.given().forEach(this::requireResource);
        simulateOptions.whyNot.given().forEach(this::requireResourceAndNode);
        var crmSimulateHosts = new ArrayList<>(options.nodeDown.given());
        crmSimulateHosts.addAll(options.nodeFail.given());
        for (String node : crmSimulateHosts) if (!isNode(node)) warn.accept(noNode(node));
        for (String text : simulateOptions.failures.given()) checkFailedOperation(text, warn);
    }

    /// Warns about a wrong argument of `--op-fail`, which has the form `RSC_TASK_INTERVAL@NODE=RC`.
    private void checkFailedOperation(String text, Consumer<String> warn) {
        int at = text.indexOf('@');
        int equals = text.indexOf('=', at + 1);
        if (at < 0 || equals < 0 || !text.substring(equals + 1).matches("\\s*[+-]?\\d+\\s*")) {
            warn.accept("Invalid failed operation '" + text + "' (result code must be integer)");
            return;
        }
        String node = text.substring(at + 1, equals);
        if (!isNode(node)) warn.accept(noNode(node));
    }

    private boolean isNode(String name) {
        return nodes.stream().anyMatch(name::equalsIgnoreCase);
    }

    private void requireNode(String name) {
        if (!isNode(name)) throw new Failure(Failure.USAGE, noNode(name));
    }

    /// Validates an argument of the form `RSC=NODE`.
    private void requireResourceAndNode(String text) {
        requireResource(text.substring(0, text.indexOf('=')));
        requireNode(text.substring(text.indexOf('=') + 1));
    }

    private void requireResource(String name) {
        if (resources.contains(name)) return;
        throw new Failure(
                Failure.USAGE, "there is no resource '" + name + "'" + advice(name, resources));
    }

    private String noNode(String name) {
        return "there is no node '" + name + "'" + advice(name, nodes);
    }

    private static String advice(String misspelled, List<String> known) {
        return new SpellingSuggestion(known)
                .nearest(misspelled)
                .map("\nMaybe you mean '%s'."::formatted)
                .orElse(known.size() <= 12 ? "\nThere are: " + String.join(", ", known) + "." : "");
    }
}
