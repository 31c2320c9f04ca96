package io.systole.cli.render;

import io.systole.http.json.Json;
import java.util.regex.Pattern;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/// Serializes the values that [Json] accepts as YAML, for `-o yaml`.
public final class Yaml {
    private Yaml() {}

    /// Decides which strings are quoted. Jackson's default leaves strings unquoted that parsers take for times or numbers.
    private static final class Quoting extends StringQuotingChecker {
        private static final long serialVersionUID = 1;
        private static final Pattern PLAIN =
                Pattern.compile("[\\p{L}_/][\\p{L}\\p{N}_./-]*(?: [\\p{L}\\p{N}_./(),-]+)*");

        @Override
        public boolean needToQuoteName(String name) {
            return needToQuoteValue(name);
        }

        @Override
        public boolean needToQuoteValue(String text) {
            return isReservedKeyword(text) || !PLAIN.matcher(text).matches();
        }
    }

    public static String write(Object value) {
        var format =
                YAMLFactory.builder()
                        .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER)
                        .disable(YAMLWriteFeature.SPLIT_LINES)
                        .enable(YAMLWriteFeature.MINIMIZE_QUOTES)
                        .enable(YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
                        .stringQuotingChecker(new Quoting());
        String text = Json.write(value, format.build(), ObjectWriteContext.empty());
        // Jackson also indents the outermost list.
        return text.startsWith("  ") ? text.indent(-2) : text;
    }
}
