package io.systole.cli.dev;

import io.systole.cib.Cib;
import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.cli.command.Failure;
import io.systole.cli.files.CibFiles;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.SpellingSuggestion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/// Loads the CIB that `systole dev` simulates: a bundled example, or a file.
record DevCib(Dev options) {
    String title() {
        return options.file.given().orElseGet(() -> example().title());
    }

    /// Returns the CIB, with the policy of `--policy` if that is given.
    Element read() {
        if (options.file.given().isPresent() && options.example.given().isPresent())
            throw new Failure(Failure.USAGE, "Use either --cib or --example.");
        var cib =
                options.file
                        .given()
                        .map(name -> read(CibFiles.read(name, options.err())))
                        .orElseGet(() -> read(example()));
        if (cib.configuration().nodes().isEmpty()) {
            throw new Failure(
                    Failure.CONFIGURATION,
                    title() + ": it names no nodes, so there is nothing to run on");
        }
        return options.policy
                .given()
                .map(it -> CibValues.withOption(cib.root(), "scheduling-policy", it.toString()))
                .orElse(cib.root());
    }

    /// Prints the errors of the CIB. Only a duplicate resource id is fatal; the simulated cluster can run with the others.
    private Cib read(CibFiles.Document document) {
        var errors =
                CibValidator.validate(document.cib(), document.title()).stream()
                        .filter(Problem::isError)
                        .toList();
        List<String> ids =
                document.cib()
                        .root()
                        .grandchildren("configuration", "resources")
                        .flatMap(Element::selfAndDescendants)
                        .filter(it ->
                                List.of("primitive", "group", "clone", "master", "bundle")
                                        .contains(it.name()))
                        .map(Element::id)
                        .toList();
        // Two resources would share one history, and the cluster would never become idle.
        if (Set.copyOf(ids).size() < ids.size())
            throw new Failure(Failure.CONFIGURATION, CibFiles.render(errors));
        if (!errors.isEmpty()) options.err().println(CibFiles.render(errors));
        return document.cib();
    }

    private Example example() {
        String name = options.example.given().orElse("founding");
        var example = Example.named(name);
        if (example.isPresent()) return example.get();
        throw new Failure(
                Failure.USAGE,
                "there is no example '%s'\n%s"
                        .formatted(
                                name,
                                advice(new SpellingSuggestion(Example.words()).advice(name))));
    }

    private static String advice(String guess) {
        return guess.isEmpty() ? "There are: " + String.join(", ", Example.words()) + "." : guess;
    }

    private static Cib read(Example example) {
        try (InputStream in = Dev.class.getResourceAsStream(example.resource())) {
            if (in == null)
                throw new IllegalStateException(
                        example.resource() + " was not packed with the program");
            return switch (CibReader.read(in, example.file())) {
                case ReadResult.Read(var cib) -> cib;
                case ReadResult.Refused(var problems) ->
                        throw new Failure(Failure.CONFIGURATION, CibFiles.render(problems));
            };
        } catch (IOException impossible) {
            throw new UncheckedIOException("the program's own files can't be read", impossible);
        }
    }
}
