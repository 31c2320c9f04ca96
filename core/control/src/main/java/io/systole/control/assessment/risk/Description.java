package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.NextStep;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import java.util.List;

/// A [Risk] in words, with its fix.
///
/// @param what a clause. A warning or suggestion, which is never the verdict of `status`, may have sentences instead
/// @param why  sentences on why it matters and what helps. If they end with a colon, they lead up to the command
record Description(String what, String why, NextStep next) {

    Description(String what, String why) {
        this(what, why, NextStep.NONE);
    }

    /// Returns the form for `status`. That simulates a fix only if the text leads up to it.
    Description brief() {
        if (why.endsWith(":"))
            return new Description(what, next.after(why.substring(0, why.length() - 1)), next);
        return next.equals(NextStep.NONE)
                ? this
                : new Description(what, "`systole doctor` shows the fix.");
    }

    /// Returns [#what] as a sentence. The name of a host, resource or program keeps its case.
    String sentence(AssessedCluster cluster) {
        if (what.endsWith(".")) return what;
        String word = what.split("[ ,]", 2)[0];
        boolean isName =
                !word.matches("[a-z]+")
                        || word.equals("libvirt")
                        || cluster.snapshot().cib().resources().find(word).isPresent()
                        || cluster.snapshot().hosts().contains(new NodeName(word));
        return (isName ? what : Character.toUpperCase(what.charAt(0)) + what.substring(1)) + ".";
    }

    /// Returns the names followed by the verb that agrees with them: `web is`, or `web and db are`.
    static String subject(List<?> names, String singular, String plural) {
        return NameList.and(names) + " " + (names.size() == 1 ? singular : plural);
    }

    static String askWhy(List<String> resources) {
        return "`systole why %s` explains why.".formatted(resources.getFirst());
    }
}
