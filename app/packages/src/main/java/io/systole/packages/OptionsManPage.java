package io.systole.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the man page `systole-options` from `docs/reference/options.md`, so that both say the same.
public final class OptionsManPage {
    private OptionsManPage() {}

    /// @param arguments the page of the manual, and the file to write
    public static void main(String[] arguments) throws IOException {
        var page =
                new StringBuilder(
                        """
                        .TH SYSTOLE-OPTIONS 7 "" "Systole"
                        .SH NAME
                        systole\\-options \\- the cluster options and meta\\-attributes of Systole
                        """);
        for (String block : Files.readString(Path.of(arguments[0])).split("\n\n"))
            page.append(convert(block.strip()));
        page.append(
                ".SH SEE ALSO\n.BR systole (1),\n.BR systoled.toml (5),\n.I /usr/share/doc/systole\n");
        Files.writeString(Path.of(arguments[1]), page);
    }

    private static String convert(String block) {
        if (block.startsWith("# ")) return ".SH DESCRIPTION\n";
        if (block.startsWith("```"))
            return ".SH EXAMPLES\n.nf\n%s\n.fi\n".formatted(text(block.replace("```", "").strip()));
        if (!block.startsWith("|")) return text(block) + "\n.PP\n";
        var options = new StringBuilder(".SH OPTIONS\n");
        for (String row : block.lines().skip(2).toList()) {
            String[] cells = text(row).split(" *\\| *");
            options.append(
                    ".TP\n%s (%s; default: %s)\n%s\n"
                            .formatted(cells[1], cells[2], cells[3], cells[4]));
        }
        return options.toString();
    }

    /// Keeps only the text of links, and makes code bold.
    private static String text(String markdown) {
        return markdown.replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                .replace("-", "\\-")
                .replaceAll("(`|\\*\\*)(.*?)\\1", "\\\\fB$2\\\\fR");
    }
}
