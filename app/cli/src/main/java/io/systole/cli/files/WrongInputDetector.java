package io.systole.cli.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.systole.cib.Problem;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Recognizes files that users pass by mistake in place of a CIB, such as the output of `crm_mon` or `pcs config`.
public final class WrongInputDetector {
    private static final int HEAD = 16 * 1024;

    /// How to recognize the output of a tool.
    ///
    /// @param lineStart a regular expression for the beginning of a typical line
    /// @param command the command that prints the CIB, for the users of that tool
    private record Sign(String tool, String lineStart, String command) {
        boolean isIn(String head) {
            return Pattern.compile("(?m)^[> \\t]*+(" + lineStart + ")").matcher(head).find();
        }
    }

    private static final List<Sign> SIGNS =
            List.of(
                    new Sign(
                            "`cibadmin --scope`",
                            "<(configuration|resources|constraints|status)[ >]",
                            "cibadmin --query"),
                    new Sign(
                            "`crm_mon` or a status command",
                            "Cluster Summary:|(\\* )?Current DC:|<crm_mon |<pacemaker-result .*crm_mon",
                            "cibadmin --query"),
                    new Sign(
                            "`pcs config`",
                            "Cluster Name:|Pacemaker Nodes:|Resource: \\S+ \\(class=",
                            "pcs cluster cib"),
                    new Sign(
                            "`crm configure show`",
                            "node \\d+: |primitive \\S+ \\S|property \\S+[:=]",
                            "cibadmin --query"));

    private WrongInputDetector() {}

    /// Returns a problem that says what the text is and how to get the right file; empty if it is not recognized.
    public static Optional<Problem> recognise(SearchResult.Text file) {
        String text = new String(file.bytes(), ISO_8859_1);
        if (PastedCib.hasSeveral(text))
            return problem(
                    file,
                    "it contains several CIBs",
                    "Put the one that you mean into a file of its own.");
        // Quoted-printable encodes "=" as "=3D", and each CIB has the attribute epoch.
        if (text.contains("epoch=3D"))
            return problem(
                    file,
                    "this mail is encoded as quoted-printable",
                    "Save its text or attachment with a mail program.");
        String start = text.substring(0, Math.min(HEAD, text.length()));
        if (Pattern.compile("(?im)^Content-Transfer-Encoding: *base64").matcher(text).find()
                && !PastedCib.hasStart(file.bytes()))
            return problem(
                    file,
                    "this mail is encoded as Base64",
                    "Save its text or attachment with a mail program.");
        if (PastedCib.hasStart(file.bytes())
                && start.matches("(?s)(<\\?xml[^>]*>)?\\s*<pacemaker-result\\b.*"))
            return problem(
                    file,
                    "this CIB is wrapped in <pacemaker-result>",
                    "Make the right file without --output-as: cibadmin --query > cib.xml");
        // A text that contains the start of a CIB is not a tool's output, whatever else it quotes.
        if (PastedCib.hasStart(file.bytes())) return Optional.empty();
        for (var sign : SIGNS)
            if (sign.isIn(start))
                return problem(
                        file,
                        "this is the output of " + sign.tool() + ", not a CIB",
                        "Make the right file on a host of the cluster: "
                                + sign.command()
                                + " > cib.xml");
        return Optional.empty();
    }

    private static Optional<Problem> problem(SearchResult.Text file, String what, String advice) {
        return Optional.of(Problem.refusal(file.name(), /* line= */ 0, what, advice));
    }
}
