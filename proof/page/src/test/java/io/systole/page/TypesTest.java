package io.systole.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.CommandLineRunner;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.CompilerOptions.LanguageMode;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.deps.ModuleLoader.ResolutionMode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The page's scripts say in comments which types they take and return. The compiler checks that it is true.
@Tag("ci")
class TypesTest {
    /// What the page uses of lit-html, with types. lit-html itself has none that the compiler reads.
    private static final List<String> LIBRARY =
            List.of("lit-html.js", "directive.js", "directives/repeat.js");

    /// Planted, to see that errors are found.
    private static final SourceFile WRONG =
            source("wrong.js", "import {many} from './model/words.js';\nmany('eight', 'VM');\n");

    @Test
    void theTypesOfAllScriptsAgree() throws IOException {
        var sources = new ArrayList<SourceFile>(List.of(WRONG));
        for (String file : LIBRARY) sources.add(source("lib/lit-html/" + file, typed(file)));
        for (var script : WebFolder.scripts()) {
            String name = WebFolder.PATH.relativize(script).toString();
            sources.add(source(name, WebFolder.read(name)));
        }
        var errors = errors(sources);
        assertEquals(1, errors.size(), String.join("\n", errors));
        assertTrue(errors.getFirst().contains(WRONG.getName()), errors.getFirst());
    }

    private static String typed(String file) throws IOException {
        try (var stream = TypesTest.class.getResourceAsStream("/types/" + file)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static SourceFile source(String name, String text) {
        return SourceFile.fromCode("/" + name, text);
    }

    private static List<String> errors(List<SourceFile> sources) throws IOException {
        var options = new CompilerOptions();
        options.setChecksOnly(true);
        options.setCheckTypes(true);
        options.setLanguageIn(LanguageMode.UNSTABLE);
        options.setModuleResolutionMode(ResolutionMode.BROWSER);
        options.setWarningLevel(DiagnosticGroups.CHECK_TYPES, CheckLevel.ERROR);
        var compiler = new Compiler(new PrintStream(OutputStream.nullOutputStream()));
        var externs = CommandLineRunner.getBuiltinExterns(options.getEnvironment());
        compiler.compile(externs, sources, options);
        return compiler.getErrors().stream()
                .map(it ->
                        it.sourceName()
                                + ":"
                                + it.lineno()
                                + ": "
                                + it.description().replaceAll("\\s+", " "))
                .toList();
    }
}
