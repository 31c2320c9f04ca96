package io.systole.cib.xml;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.model.PacemakerVersion;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;

/// Parses a [Cib] from XML text or from an element tree.
///
/// Refuses only a text that is not a CIB, or whose schema Systole can't read. `CibValidator` finds all other problems.
public final class CibReader {
    private CibReader() {}

    /// Reads a CIB in the encoding that it declares, or else in UTF-8.
    public static ReadResult read(InputStream in, String fileName) {
        return acceptOrRefuse(XmlTreeReader.parse(in, fileName), fileName);
    }

    public static ReadResult read(Reader in, String fileName) {
        return acceptOrRefuse(XmlTreeReader.parse(in, fileName), fileName);
    }

    public static ReadResult read(CharSequence text, String fileName) {
        return read(new StringReader(text.toString()), fileName);
    }

    /// Converts a tree to a [Cib] without checking its schema, for example after an edit. It is read for the Pacemaker version
    /// that it names.
    public static Cib fromTree(Element root) {
        return fromTree(root, pacemakerOf(root));
    }

    /// Converts a tree to a [Cib] for the given Pacemaker version, such as the installed one.
    public static Cib fromTree(Element root, PacemakerVersion pacemaker) {
        return fromTreeWithoutComments(TreeEdit.withoutComments(root), pacemaker);
    }

    /// Reads a changed copy of a CIB, for the same Pacemaker version. Unchanged parts may be shared with the original.
    public static Cib fromTree(Element changed, Cib original) {
        return ChangedCibReader.read(changed, original)
                .orElseGet(() -> fromTree(changed, original.pacemaker()));
    }

    /// Returns the Pacemaker version that `dc-version` names, or else the newest.
    public static PacemakerVersion pacemakerOf(Element root) {
        return root.grandchild("configuration", "crm_config").stream()
                .flatMap(Element::selfAndDescendants)
                .filter(pair -> pair.attribute("name", "").equals("dc-version"))
                .findFirst()
                .flatMap(pair -> PacemakerVersion.parse(pair.attribute("value", "")))
                .orElse(PacemakerVersion.NEWEST);
    }

    private static Cib fromTreeWithoutComments(Element root, PacemakerVersion pacemaker) {
        Element upgraded = SchemaUpgrade.upgrade(root, pacemaker);
        var references = new ReferenceResolver(upgraded, root);
        var sections = SectionFinder.of(upgraded);
        var configuration = new ConfigurationReader(upgraded, sections, references).read();
        var status = new StatusReader(sections, references).read();
        return new Cib(root, configuration, status, pacemaker, references.wasUsed());
    }

    /// Returns the problems that make {@link #read} refuse a tree; empty if it accepts it.
    public static List<Problem> refusals(Element root, String fileName) {
        var problems = Schema.problems(root, fileName);
        return problems.isEmpty() ? ImplicitIds.collisions(root, fileName) : problems;
    }

    /// Returns a warning if the CIB comes from a Pacemaker that is newer than Systole.
    public static Optional<Problem> newerVersionWarning(Element root, String fileName) {
        return Schema.newerVersionWarning(root, fileName);
    }

    private static ReadResult acceptOrRefuse(XmlTreeReader.Parsed parsed, String fileName) {
        return switch (parsed) {
            case XmlTreeReader.Parsed.Broken(var problem) ->
                    new ReadResult.Refused(List.of(problem));
            case XmlTreeReader.Parsed.Tree(var root) -> {
                var problems = refusals(root, fileName);
                yield problems.isEmpty()
                        ? new ReadResult.Read(fromTreeWithoutComments(root, pacemakerOf(root)))
                        : new ReadResult.Refused(problems);
            }
        };
    }
}
