package io.systole.cli.live;

import io.systole.cib.document.Element;
import io.systole.cli.Promised;
import io.systole.cli.Promised.Answer;
import io.systole.cli.vm.FakeHosts;
import io.systole.control.Cluster;
import io.systole.control.past.history.CibUpdate;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import io.systole.pacemaker.journal.Journal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A script gets the exit codes and JSON fields that it got before, and its commands write the same into the configuration.
/// `answers.txt` has commands that are typed one after the other. `FAULT` is no command, but an event in the cluster.
@Isolated("replaces the standard streams")
@Tag("ci")
class PromisedAnswersTest extends SimulatedCommands {
    /// In a command, NUMBER is the first number that the one before it has told.
    private static final Pattern NUMBER = Pattern.compile("\"number\": \"([^\"]+)\"");

    private static final String DOMAIN =
            """
            <domain type='kvm'>
              <name>db</name>
              <uuid>4711</uuid>
              <memory unit='GiB'>%d</memory>
              <vcpu>3</vcpu>
            </domain>
            """;

    /// JSON members whose values a script switches on.
    private static final Pattern DISCRIMINATOR = Pattern.compile(".*\\.(format|kind|result)");

    @TempDir Path directory = Path.of("");
    private int updates;

    /// The configuration's statements at any time during the present command.
    private final Set<String> configured = new LinkedHashSet<>();

    private final FakeHosts hosts = new FakeHosts(cluster.running()::runs, () -> {});
    private boolean reachesHosts;

    @Test
    void commandsKeepTheirExitCodesFieldsAndChanges() throws Exception {
        var promised = new ArrayList<String>();
        var offered = new LinkedHashSet<String>();
        var renewed = new ArrayList<String>();
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            writeTo(journal);
            for (String paragraph : Promised.text("answers.txt").split("\n\n")) {
                String command = paragraph.lines().findFirst().orElseThrow();
                paragraph
                        .lines()
                        .skip(1)
                        .forEach(fact -> promised.add(command + ": " + fact.strip()));
                if (!renewed.isEmpty()) renewed.add("");
                renewed.add(command);
                for (String fact : facts(command)) {
                    offered.add(command + ": " + fact);
                    renewed.add("  " + fact);
                }
            }
        }
        Promised.assertKept(promised, offered);
        Promised.renew("answers.txt", renewed);
    }

    void writeTo(Journal journal) {
        Duration untilYesterday = Duration.between(cluster.now(), Instant.now()).minusDays(1);
        cluster.watch(document -> {
            updates++;
            configured.addAll(configuration(document));
            try {
                journal.write(
                        cluster.now().plus(untilYesterday).plusMillis(updates),
                        new CibUpdate(document, Optional.empty()));
            } catch (IOException full) {
                throw new UncheckedIOException(full);
            }
        });
    }

    Set<String> facts(String command) throws MalformedJson {
        if (command.startsWith("FAULT ")) {
            inject(command.split(" "));
            return Set.of();
        }
        Set<String> before = configuration(cluster.document());
        configured.clear();
        Answer answer = ask(command);
        var facts = new LinkedHashSet<>(List.of("exit " + answer.exitCode()));
        if (command.contains(" json") && !answer.output().isEmpty())
            addFields("", JsonReader.read(answer.output()), facts);
        configured.removeAll(before);
        configured.forEach(it -> facts.add("writes " + it));
        return Collections.unmodifiableSet(facts);
    }

    private void inject(String[] words) {
        switch (words[1]) {
            case "unhealthy" -> cluster.services().killInMigration(words[2]);
            case "undefined" -> cluster.resourceFaults().removeDefinition(words[2], XEN1);
            case "defined" -> cluster.resourceFaults().restoreDefinition(words[2], XEN1);
            case "measured" ->
                    List.of(XEN1, XEN2)
                            .forEach(it ->
                                    cluster.report(
                                            it, "#systole-memory", "16384|1024 domU1,domU2"));
            case "loose" -> {
                // A libvirt domain and a Xen file that the cluster doesn't know.
                reachesHosts = true;
                hosts.domains.put("xen1:db", DOMAIN.formatted(2));
                hosts.files.put("xen1:/etc/xen/mail.cfg", "name = \"mail\"\nmemory = 512\n");
            }
            case "edited" ->
                    hosts.files.replaceAll((key, text) ->
                            key.startsWith("xen1:") && text.startsWith("<")
                                    ? DOMAIN.formatted(4)
                                    : text);
            default -> throw new AssertionError("unknown fault: " + words[1]);
        }
    }

    @Override
    Cluster asked() {
        if (!reachesHosts) return cluster;
        return (Cluster)
                Proxy.newProxyInstance(
                        Cluster.class.getClassLoader(),
                        new Class<?>[] {Cluster.class},
                        (_, method, arguments) ->
                                method.getName().equals("domainHosts")
                                        ? Optional.of(hosts)
                                        : method.invoke(cluster, arguments));
    }

    private static Set<String> configuration(Element document) {
        var statements = new LinkedHashSet<String>();
        addElement("cluster", document.child("configuration").orElseThrow(), statements);
        return statements;
    }

    /// A statement for each attribute, so that more may be written. The ids of pairs, their sets and operations are no promise.
    private static void addElement(String owner, Element element, Set<String> statements) {
        for (Element pair : element.children("nvpair").toList()) {
            String name = pair.attribute("name", "");
            String value = pair.attribute("value", "");
            String setting = "%s %s %s".formatted(owner, element.name(), name);
            // Systole's own notes are lists of words, which may grow.
            if (name.startsWith("systole-"))
                for (String word : value.split(" ", -1))
                    statements.add(setting + " has " + withoutTimes(word));
            else statements.add(setting + "=" + value);
        }
        if (element.is("nvpair")) return;
        boolean isNamed =
                !element.id().isEmpty() && !element.name().matches(".*_(attributes|property_set)");
        String name =
                element.is("op")
                        ? owner + " op " + element.attribute("name", "")
                        : isNamed ? element.name() + " " + element.id() : owner;
        if (isNamed)
            element.attributes()
                    .forEach((key, value) -> {
                        if (!key.equals("id"))
                            statements.add(name + " " + key + "=" + withoutTimes(value));
                    });
        element.children().forEach(child -> addElement(name, child, statements));
    }

    private static String withoutTimes(String text) {
        return text.replaceAll("\\d{4}-\\d\\d-\\d\\d.*|\\d{10,}", "TIME");
    }

    private Answer ask(String command) {
        String number =
                NUMBER.matcher(out)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse("none");
        String line = command.replace("NUMBER", number).replace("JOURNAL", directory.toString());
        String[] words = line.split(" ");
        return ClusterCommands.all().containsKey(words[0])
                ? new Answer(type(line), out)
                : Promised.systole(words);
    }

    private static void addFields(String path, @Nullable Object value, Set<String> fields) {
        switch (value) {
            case null -> {}
            case Map<?, ?> object ->
                    object.forEach((name, part) -> addFields(path + "." + name, part, fields));
            case List<?> list -> {
                fields.add(path + "[]");
                list.forEach(part -> addFields(path + "[]", part, fields));
            }
            case Number _ -> fields.add(path + " number");
            case Boolean _ -> fields.add(path + " boolean");
            default -> {
                fields.add(path + " string");
                boolean isWord = !value.toString().contains(" ");
                if (isWord && DISCRIMINATOR.matcher(path).matches())
                    fields.add(path + " is " + value);
            }
        }
    }
}
