package io.systole.cib.patch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Uses patches as Pacemaker 2.1.5 writes them.
class PatchTest {
    private static final String BEFORE =
            """
            <cib admin_epoch="0" epoch="7" num_updates="3"><configuration><resources>
            <a id="1"/><!--old--><a id="2" x="1" y="1"><b id="2b"/></a><a id="3"/><a id="4"/></resources></configuration>
            <status><node_state id="1"/></status></cib>\
            """;

    private static Element parse(String text) {
        return switch (XmlTreeReader.parseWithComments(new StringReader(text), "a test")) {
            case XmlTreeReader.Parsed.Tree(var root) -> root;
            case XmlTreeReader.Parsed.Broken(var problem) -> throw new AssertionError(problem);
        };
    }

    private static Patch patch(String changes) {
        return Patch.read(
                        parse(
                                """
                                <diff format="2"><version><source admin_epoch="0" epoch="7" num_updates="3"/>
                                <target admin_epoch="0" epoch="8" num_updates="0"/></version>%s</diff>\
                                """
                                        .formatted(changes)))
                .orElseThrow();
    }

    private static Element patched(String changes) {
        var result = patch(changes).applyTo(parse(BEFORE));
        return assertInstanceOf(Patch.Result.Patched.class, result, result::toString).document();
    }

    private static String misfit(String changes) {
        var result = patch(changes).applyTo(parse(BEFORE));
        return assertInstanceOf(Patch.Result.Mismatch.class, result, result::toString).reason();
    }

    /// The resources in one line.
    private static String resources(Element document) {
        Element section =
                document.child("configuration").flatMap(it -> it.child("resources")).orElseThrow();
        return section.children().stream()
                .map(child -> child.isComment() ? child.text() : child.id())
                .reduce("", (one, other) -> one + " " + other)
                .strip();
    }

    @Test
    void theVersionIsThatOfTheTarget() {
        assertEquals(new CibVersion(0, 8, 0), CibVersion.of(patched("")));
    }

    @Test
    void createdAndMovedElementsAreInsertedAfterAllOtherChanges() {
        assertEquals(
                "4 new 3 5 2",
                resources(
                        patched(
                                """
                                <change operation="delete" path="/cib/configuration/resources/a[@id='1']"/>
                                <change operation="delete" path="/cib/configuration/resources/comment" position="0"/>
                                <change operation="move" path="/cib/configuration/resources/a[@id='4']" position="0"/>
                                <change operation="create" path="/cib/configuration/resources" position="1"><!--new--></change>
                                <change operation="move" path="/cib/configuration/resources/a[@id='3']" position="2"/>
                                <change operation="create" path="/cib/configuration/resources" position="3"><a id="5"/></change>
                                """)));
    }

    @Test
    void aModifiedElementHasTheAttributesOfTheResultAndKeepsItsChildren() {
        Element document =
                patched(
                        """
                        <change operation="modify" path="/cib/configuration/resources/a[@id='2']"><change-list>
                        <change-attr name="x" operation="set" value="2"/><change-attr name="y" operation="unset"/></change-list>
                        <change-result><a id="2" x="2"/></change-result></change>\
                        """);
        String text = CibWriter.write(document);
        assertTrue(text.contains("<a id=\"2\" x=\"2\">\n        <b id=\"2b\"/>"), text);
    }

    @Test
    void unchangedElementsStayTheSameObjects() {
        Element before = parse(BEFORE);
        var result =
                patch("<change operation=\"delete\" path=\"/cib/status/node_state[@id='1']\"/>")
                        .applyTo(before);
        Element after = assertInstanceOf(Patch.Result.Patched.class, result).document();
        assertSame(before.child("configuration").get(), after.child("configuration").get());
        assertEquals(0, after.child("status").get().children().size());
    }

    @Test
    void anElementToDeleteMayBeMissing() {
        String gone =
                "<change operation=\"delete\" path=\"/cib/status/node_state[@id='9']/lrm[@id='9']\"/>";
        assertEquals("1 old 2 3 4", resources(patched(gone)));
    }

    @Test
    void aPatchForAnotherDocumentDoesNotFitAndSaysWhy() {
        assertEquals(
                "there is no /cib/status/node_state[@id='2']",
                misfit(
                        "<change operation=\"create\" path=\"/cib/status/node_state[@id='2']\" position=\"0\"><lrm/></change>"));
        assertEquals(
                "status has 1 children, too few for a node_state at position 3",
                misfit(
                        "<change operation=\"create\" path=\"/cib/status\" position=\"3\"><node_state/></change>"));
        assertEquals(
                "resources has no comment at position 0",
                misfit(
                        "<change operation=\"delete\" path=\"/cib/configuration/resources/comment\" position=\"0\"/>"));
        assertEquals(
                "unknown operation 'swap'",
                misfit("<change operation=\"swap\" path=\"/cib/status\"/>"));
        assertEquals(
                "an unknown path: '//status'",
                misfit("<change operation=\"delete\" path=\"//status\"/>"));
    }

    /// Pacemaker 2.1.5 was seen to leave out the comment's old position.
    @Test
    void aPatchThatCreatesAnExistingCommentAgainDoesNotFit() {
        assertEquals(
                "the same comment once more in /cib/configuration/resources",
                misfit(
                        "<change operation=\"create\" path=\"/cib/configuration/resources\" position=\"0\"><!--old--></change>"));
    }

    @Test
    void otherElementsAreNotPatches() {
        assertEquals(Optional.empty(), Patch.read(parse("<diff format=\"1\"/>")));
        assertEquals(Optional.empty(), Patch.read(parse("<diff format=\"2\"/>")));
        assertEquals(Optional.empty(), Patch.read(parse("<cib/>")));
    }

    @Test
    void versionsAreOrderedByAdminEpochThenEpochThenUpdates() {
        assertTrue(new CibVersion(0, 7, 9).compareTo(new CibVersion(0, 8, 0)) < 0);
        assertTrue(new CibVersion(1, 0, 0).compareTo(new CibVersion(0, 9, 9)) > 0);
        assertEquals("0.9.0", new CibVersion(0, 8, 3).next().toString());
    }
}
