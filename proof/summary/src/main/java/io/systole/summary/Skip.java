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

/// One skipped test. Tests that lack the same thing have the same reason.
///
/// @param testClass without its package
record Skip(String testClass, String reason) {
    static final String NOT_REQUESTED = "these run only on request: see CONTRIBUTING.md";
    static final String NO_DATA =
            "third-party regression data is not in ../shared: see \"Outside data\" in CONTRIBUTING.md";

    /// Reads an XML report of Surefire or Failsafe.
    static List<Skip> in(Path report) throws IOException {
        NodeList skipped;
        try {
            skipped =
                    DocumentBuilderFactory.newDefaultInstance()
                            .newDocumentBuilder()
                            .parse(report.toFile())
                            .getElementsByTagName("skipped");
        } catch (ParserConfigurationException | SAXException failure) {
            throw new IOException("cannot read " + report, failure);
        }
        var skips = new ArrayList<Skip>();
        for (int i = 0; i < skipped.getLength(); i++) {
            var element = (Element) skipped.item(i);
            String name = ((Element) element.getParentNode()).getAttribute("classname");
            skips.add(new Skip(name.substring(name.lastIndexOf('.') + 1), reason(element)));
        }
        return skips;
    }

    /// A disabled test has a message, an aborted one a stack trace.
    private static String reason(Element skipped) {
        String text =
                skipped.hasAttribute("message")
                        ? skipped.getAttribute("message")
                        : skipped.getTextContent();
        String reason =
                text.strip()
                        .lines()
                        .findFirst()
                        .orElse("no reason is given")
                        .replaceFirst("^(\\S+Exception: )?(Assumption failed: )?", "");
        if (reason.matches("(System property|not requested).*")) return NOT_REQUESTED;
        if (reason.matches("there is no .*/shared/(cts|continuity|fuzz)\\b.*")) return NO_DATA;
        return reason;
    }
}
