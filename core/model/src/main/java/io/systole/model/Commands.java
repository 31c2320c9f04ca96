package io.systole.model;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The shell commands that make one configuration change, in the syntax of `systole`, pcs, crmsh and Pacemaker's own tools.
/// They are shown to operators as advice. A command is empty if its tool can't make the change.
public record Commands(String systole, String pcs, String crmsh, String pacemaker) {
    public static final Commands NONE = new Commands("", "", "", "");
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w@%+=:,./-]+");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");

    public static Commands metaAttribute(String resource, String name, String value) {
        return new Commands(
                        "",
                        "pcs resource meta {0} {1}={2}",
                        "crm resource meta {0} set {1} {2}",
                        "crm_resource --resource {0} --meta --set-parameter {1} --parameter-value {2}")
                .with(resource, name, value);
    }

    public static Commands clusterOption(String name, String value) {
        return new Commands(
                        "",
                        "pcs property set {0}={1}",
                        "crm configure property {0}={1}",
                        "crm_attribute --type crm_config --name {0} --update {1}")
                .with(name, value);
    }

    public static Commands capacity(NodeName node, String name, Object amount) {
        return new Commands(
                        "",
                        "pcs node utilization {0} {1}={2}",
                        "crm node utilization {0} set {1} {2}",
                        "crm_attribute --node {0} --utilization --name {1} --update {2}")
                .with(node, name, amount);
    }

    /// Creates a command line that is the same whichever tool is installed.
    public static Commands of(String line) {
        return new Commands("", "", "", line);
    }

    /// Puts the values in place of `{0}`, `{1}` …, and quotes each word that needs it.
    public Commands with(Object... values) {
        // crmsh splits its arguments once more, and misreads quotes and backslashes in them. No
        // crmsh command is offered in that case.
        String crm = fill(crmsh, values);
        return new Commands(
                fill(systole, values),
                fill(pcs, values),
                crm.contains("\\") || crm.contains("\"") ? "" : crm,
                fill(pacemaker, values));
    }

    private static String fill(String template, Object[] values) {
        if (template.isEmpty()) return "";
        return Stream.of(template.split(" "))
                .map(word ->
                        PLACEHOLDER
                                .matcher(word)
                                .replaceAll(place ->
                                        Matcher.quoteReplacement(
                                                values[Integer.parseInt(place.group(1))]
                                                        .toString())))
                .map(Commands::quoted)
                .collect(joining(" "));
    }

    /// Returns the text as one word of a shell command.
    public static String quoted(String word) {
        return NEEDS_NO_QUOTES.matcher(word).matches()
                ? word
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /// Returns the tool's command. If the tool has none, returns Systole's command, or else that of Pacemaker's tools.
    public String forTool(Tool tool) {
        String own =
                switch (tool) {
                    case PCS -> pcs;
                    case CRMSH -> crmsh;
                    case PACEMAKER -> pacemaker;
                };
        return own.isEmpty() ? preferringSystole(Tool.PACEMAKER) : own;
    }

    /// Returns Systole's command, or else the tool's.
    public String preferringSystole(Tool tool) {
        if (!systole.isEmpty()) return systole;
        return tool == Tool.PACEMAKER ? pacemaker : forTool(tool);
    }

    /// Returns alternative shell lines, each of which makes all the changes. The line with Systole's commands comes first, if
    /// Systole has a command for any of the changes.
    public static List<String> alternatives(List<Commands> all) {
        String own = all.stream().anyMatch(it -> !it.systole.isEmpty()) ? portable(all) : "";
        return Stream.of(
                        own,
                        line(all, it -> it.forTool(Tool.PCS)),
                        line(all, it -> it.forTool(Tool.CRMSH)))
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
    }

    /// Returns one line that makes all the changes and needs neither pcs nor crmsh; empty if they must all be made by hand.
    public static String portable(List<Commands> all) {
        return line(all, it -> it.preferringSystole(Tool.PACEMAKER));
    }

    private static String line(List<Commands> all, Function<Commands, String> tool) {
        return all.stream().map(tool).filter(it -> !it.isEmpty()).collect(joining(" && "));
    }
}
