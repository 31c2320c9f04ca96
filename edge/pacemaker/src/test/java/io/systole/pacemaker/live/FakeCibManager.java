package io.systole.pacemaker.live;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.SystoleVersion;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Pacemaker 3's tools on a CIB in memory. A patch is the whole new configuration, or only a version if that is unchanged.
final class FakeCibManager implements Programs {
    final LatestCib latest = new LatestCib();
    final List<Element> versions = new ArrayList<>();

    /// The DC's private attributes that don't have this build's version.
    final Map<String, Map<String, String>> announced = new HashMap<>();

    Runnable afterWrite = () -> {};
    int elections;

    FakeCibManager() {
        store(
                parse(
                        """
                        <cib admin_epoch="0" epoch="1" num_updates="0" dc-uuid="1"><configuration>
                          <crm_config><cluster_property_set id="o"><nvpair id="v" name="dc-version" value="3.0.0"/></cluster_property_set></crm_config>
                          <nodes>
                            <node id="1" uname="a"><instance_attributes id="s">
                              <nvpair id="c" name="systole-cancelled" value="web"/><nvpair id="odd" name="standby" value="off"/>
                            </instance_attributes></node>
                            <node id="2" uname="b"/>
                          </nodes>
                          <resources><primitive id="far" class="ocf" provider="pacemaker" type="remote"/></resources><constraints/>
                        </configuration></cib>
                        """));
    }

    Element stored() {
        return versions.getLast();
    }

    void store(Element changed) {
        versions.add(new CibVersion(0, versions.size() + 1L, 0).applyTo(changed));
        latest.set(stored());
    }

    @Override
    public Optional<Map<String, String>> nodeAttribute(String name) {
        return Optional.of(announced.getOrDefault(name, Map.of("a", SystoleVersion.read())));
    }

    @Override
    public Result run(Duration timeout, List<String> command) {
        if (command.contains("--query")) return new Result(0, CibWriter.write(stored()), "");
        if (command.contains("crm_diff")) return new Result(1, CibWriter.write(diff(command)), "");
        if (command.contains("crm_attribute")) store(withAttribute(command));
        else {
            Element patched = parse(file(command, "--xml-file"));
            if (!CibVersion.of(patched).equals(CibVersion.of(stored()).next()))
                return new Result(103, "", "");
            if (patched.child("configuration").isEmpty()) patched = stored();
            if (!TreeEdit.same(nodes(patched), nodes(stored()))) elections++;
            store(patched);
        }
        afterWrite.run();
        return new Result(0, "", "");
    }

    private static Element diff(List<String> command) {
        Element changed = parse(file(command, "--new"));
        return CibValues.hasSameConfiguration(parse(file(command, "--original")), changed)
                ? changed.withChildren(List.of())
                : changed;
    }

    private Element withAttribute(List<String> command) {
        String name = option(command, "--name=");
        var set =
                Element.of(
                        command.contains("--utilization") ? "utilization" : "instance_attributes",
                        "id",
                        option(command, "--set-name="));
        return CibValues.changingNode(
                stored(),
                new NodeName(option(command, "--node=")),
                node ->
                        TreeEdit.childWithId(
                                node,
                                set,
                                it ->
                                        command.contains("--delete")
                                                ? TreeEdit.withoutPair(it, name)
                                                : TreeEdit.childWithId(
                                                        it,
                                                        Element.pair(
                                                                option(command, "--id="), name, ""),
                                                        pair ->
                                                                pair.with(
                                                                        "value",
                                                                        option(
                                                                                command,
                                                                                "--update=")))));
    }

    private static String option(List<String> command, String prefix) {
        return command.stream()
                .filter(it -> it.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    private static Element nodes(Element document) {
        return document.child("configuration").flatMap(it -> it.child("nodes")).orElseThrow();
    }

    private static String file(List<String> command, String option) {
        try {
            return Files.readString(Path.of(command.get(command.indexOf(option) + 1)));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Element parse(String xml) {
        return XmlTreeReader.parse(new StringReader(xml), "cib").tree().orElseThrow();
    }
}
