package io.systole.cli.command;

import io.systole.cli.command.Options.Value;
import io.systole.cli.render.Yaml;
import io.systole.http.json.Json;
import java.util.function.Supplier;

/// The output format.
public enum OutputFormat {
    table,
    /// Another word for `table`.
    text,
    json,
    yaml;

    /// The value of `-o`.
    public record Choice(Value<OutputFormat> option) {
        public OutputFormat given() {
            return option.given().orElse(table);
        }

        /// Whether a program reads the output.
        public boolean isData() {
            return given() == json || given() == yaml;
        }

        /// Writes the data for a program, or the text for people.
        public String render(Supplier<?> data, Supplier<String> text) {
            return switch (given()) {
                case table, OutputFormat.text -> text.get();
                case json -> Json.write(data.get());
                case yaml -> Yaml.write(data.get());
            };
        }

        /// For people, this writes nothing.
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
