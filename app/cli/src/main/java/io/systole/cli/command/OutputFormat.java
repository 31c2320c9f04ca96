package io.systole.cli.command;

import io.systole.cli.command.Options.Value;
import io.systole.cli.render.Yaml;
import io.systole.http.json.Json;
import java.util.function.Supplier;

/// The output formats of a command: text for people, or JSON or YAML for programs.
public enum OutputFormat {
    table,
    json,
    yaml;

    /// The value of `-o`.
    public record Choice(Value<OutputFormat> option) {
        public OutputFormat given() {
            return option.given().orElse(table);
        }

        /// Returns whether the format is JSON or YAML.
        public boolean isData() {
            return given() == json || given() == yaml;
        }

        /// Returns the data as JSON or YAML, or the text, depending on the format.
        public String render(Supplier<?> data, Supplier<String> text) {
            return switch (given()) {
                case table -> text.get();
                case json -> Json.write(data.get());
                case yaml -> Yaml.write(data.get());
            };
        }

        /// Returns the data as JSON or YAML, or an empty string if the format is text.
        public String render(Supplier<?> data) {
            return render(data, () -> "");
        }
    }

    public static Choice option(Options options) {
        return option(options, "-o", "--output", "--format");
    }

    public static Choice option(Options options, String... names) {
        return new Choice(
                options.named(names)
                        .value(
                                OutputFormat.class,
                                "table|json|yaml",
                                "table (default), json or yaml."));
    }
}
