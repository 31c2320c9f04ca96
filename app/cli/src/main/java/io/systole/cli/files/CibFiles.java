package io.systole.cli.files;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.model.Limits;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Reads the CIB that a command works on from a file, directory, archive or standard input, and writes CIBs to files.
public final class CibFiles {
    /// Stands for standard input.
    public static final String STANDARD_INPUT = "-";

    private CibFiles() {}

    /// A parsed CIB and its source.
    ///
    /// @param name  the file name as the user gave it
    /// @param title the name to use in messages
    public record Document(String name, String title, Cib cib) {}

    /// Reads a CIB. An unusable one causes a [Failure] that lists all its problems.
    ///
    /// @param notes receives notes about which file was chosen, and which were skipped
    public static Document read(String name, PrintWriter notes) {
        var limits = Limits.ofDocuments(Runtime.getRuntime().maxMemory());
        try {
            var text = find(name, limits, notes);
            return new Document(
                    name,
                    text.name(),
                    CibReader.fromTree(NodeWriteLog.applied(parse(text, limits, notes))));
        } catch (InvalidPathException _) {
            throw new Failure(Failure.NO_INPUT, name + ": this is not a valid file name");
        } catch (OutOfMemoryError _) {
            // The header of an archive can request any amount of memory.
            throw new Failure(
                    Failure.NO_INPUT,
                    name + ": it is too large for the memory. " + limits.advice());
        } finally {
            notes.flush();
        }
    }

    private static SearchResult.Text find(String name, Limits limits, PrintWriter notes) {
        if (name.isEmpty()) throw new Failure(Failure.NO_INPUT, "The file name is empty.");
        var newest = new NewestCibSelector();
        boolean isPiped = name.equals(STANDARD_INPUT);
        String title = isPiped ? "standard input" : Path.of(name).toString();
        if (isPiped) newest.within(limits).search(System.in, title);
        else newest.within(limits).search(Path.of(name));
        var problems = newest.unreadable().stream().map(it -> it.name() + ": " + it.why()).toList();
        String noCibMessage =
                title
                        + ": there is no cib.xml and no pe-input file in this directory or archive."
                        + " Make one on a host of the cluster: cibadmin --query > cib.xml";
        var text = newest.text().orElse(null);
        if (text == null)
            throw new Failure(
                    Failure.NO_INPUT,
                    problems.isEmpty() ? noCibMessage : String.join("\n", problems));
        problems.forEach(notes::println);
        if (!text.name().equals(title))
            notes.println(
                    "Reading "
                            + text.name()
                            + (isPiped ? "" : " (for another one, give its path in this form)"));
        return text;
    }

    /// Parses the text as a CIB, or throws a [Failure] that lists all its problems. If the text is not XML as a whole, such
    /// as a mail, the CIB within it is parsed.
    public static Element parse(SearchResult.Text text, Limits limits, PrintWriter notes) {
        var parsed =
                XmlTreeReader.parse(new ByteArrayInputStream(text.bytes()), text.name(), limits);
        if (parsed instanceof XmlTreeReader.Parsed.Tree(var root)
                && CibReader.refusals(root, text.name()).isEmpty()) return root;
        // The user may have given another kind of file; then say what it is.
        var wrongInput = WrongInputDetector.recognise(text);
        if (wrongInput.isPresent())
            throw new Failure(Failure.CONFIGURATION, wrongInput.get().toString());
        return switch (parsed) {
            case XmlTreeReader.Parsed.Tree(var root) ->
                    throw new Failure(
                            Failure.CONFIGURATION,
                            render(CibValidator.validate(root, text.name())));
            case XmlTreeReader.Parsed.Broken(var problem) -> {
                var excerpt =
                        PastedCib.of(text.bytes())
                                .orElseThrow(() ->
                                        new Failure(Failure.CONFIGURATION, problem.toString()));
                notes.printf(
                        "%s: reading lines %d to %d, without the text around them%n",
                        text.name(), excerpt.firstLine(), excerpt.lastLine());
                yield parse(new SearchResult.Text(text.name(), excerpt.bytes()), limits, notes);
            }
        };
    }

    public static String render(List<Problem> problems) {
        return problems.stream().map(Problem::toString).collect(Collectors.joining("\n"));
    }

    /// Returns whether the CIB is compressed, or only a part of the file or directory. Overwriting such a file with a CIB would
    /// destroy its other content.
    public static boolean isWrapped(Path file) {
        if (Files.isDirectory(file)) return true;
        try (var in = new BufferedInputStream(Files.newInputStream(file))) {
            if (CompressionFormat.of(in) != CompressionFormat.PLAIN) return true;
            var limits = Limits.ofDocuments(Runtime.getRuntime().maxMemory());
            byte[] text = in.readNBytes(limits.bytes());
            return PastedCib.of(text).isPresent()
                    && XmlTreeReader.parse(new ByteArrayInputStream(text), "", limits)
                            instanceof XmlTreeReader.Parsed.Broken;
        } catch (IOException _) {
            return false;
        }
    }

    public static void write(Path file, Element root) {
        write(file, CibWriter.write(root));
    }

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException failure) {
            throw new Failure(
                    Failure.IO, file + ": can't be written (" + failure.getMessage() + ")");
        }
    }
}
