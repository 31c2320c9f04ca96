package io.systole.cib.validation;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.model.PacemakerVersion;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;

/// Validates a CIB, and returns all its errors and warnings in line order. This is the entry point of the package, and calls
/// the other validators.
///
/// An error keeps the CIB from doing what was intended. A warning says what is done instead.
public final class CibValidator {
    private CibValidator() {}

    /// Validates the text of a CIB, including whether it is well-formed XML.
    public static List<Problem> validate(CharSequence text, String fileName) {
        return switch (XmlTreeReader.parse(new StringReader(text.toString()), fileName)) {
            case XmlTreeReader.Parsed.Broken(var problem) -> List.of(problem);
            case XmlTreeReader.Parsed.Tree(var root) -> validate(root, fileName);
        };
    }

    public static List<Problem> validate(Cib cib, String fileName) {
        return validate(cib.root(), cib.pacemaker(), fileName);
    }

    public static List<Problem> validate(Element root, String fileName) {
        return validate(root, CibReader.pacemakerOf(root), fileName);
    }

    private static List<Problem> validate(
            Element root, PacemakerVersion pacemaker, String fileName) {
        var problems = new ArrayList<>(CibReader.refusals(root, fileName));
        if (!root.is("cib")) return List.copyOf(problems);
        CibReader.newerVersionWarning(root, fileName).ifPresent(problems::add);
        var collector = new ProblemCollector(fileName);
        var names = DefinedNames.in(root);
        SectionValidator.check(root, collector);
        IdValidator.check(root, collector);
        ReferenceValidator.check(root, names, collector);
        NodeValidator.check(root, collector);
        ClusterOptionValidator.check(root, pacemaker, collector);
        ResourceValidator.check(root, names, collector);
        ConstraintValidator.check(root, names, collector);
        RuleValidator.check(root, collector);
        HistoryValidator.check(root, collector);
        problems.addAll(collector.all());
        problems.sort(Problem.BY_LINE);
        return List.copyOf(problems);
    }
}
