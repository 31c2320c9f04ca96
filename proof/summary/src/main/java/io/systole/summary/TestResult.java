package io.systole.summary;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// One test in a report.
///
/// @param testClass without its package
/// @param skipReason empty if it has run. Tests that lack the same thing have the same reason
record TestResult(String testClass, String skipReason) {
    static final String NOT_REQUESTED = "these run only on request: see CONTRIBUTING.md";
    static final String NO_DATA =
            "third-party regression data is not in ../shared: see \"Outside data\" in CONTRIBUTING.md";

    /// Reads an XML report of Surefire or Failsafe.
    static List<TestResult> in(Path report) throws IOException {
        NodeList tests;
        try {
            tests =
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(report.toFile())
                            .getElementsByTagName("testcase");
        } catch (ParserConfigurationException | SAXException failure) {
            throw new IOException("cannot read " + report, failure);
        }
        var results = new ArrayList<TestResult>();
        for (int i = 0; i < tests.getLength(); i++) {
            var test = (Element) tests.item(i);
            String name = test.getAttribute("classname").replaceFirst(".*\\.", "");
            var skipped = (Element) test.getElementsByTagName("skipped").item(0);
            results.add(new TestResult(name, skipped == null ? "" : reason(skipped)));
        }
        return results;
    }

    /// A disabled test has a message, an aborted one a stack trace.
    private static String reason(Element skipped) {
        String text =
                skipped.hasAttribute("message")
                        ? skipped.getAttribute("message")
                        : skipped.getTextContent();
        String reason =
                text.replaceFirst("^\\s*(\\S+Exception: )?(Assumption failed: )?", "")
                        .strip()
                        .lines()
                        .findFirst()
                        .orElse("no reason is given");
        if (reason.matches("(System property|not requested).*")) return NOT_REQUESTED;
        if (reason.matches("there is no .*/shared/.*")) return NO_DATA;
        return reason;
    }
}
