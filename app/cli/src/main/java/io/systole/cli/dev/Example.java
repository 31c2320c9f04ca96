package io.systole.cli.dev;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The example CIBs that are bundled for `systole dev --example`.
public enum Example {
    /// The default example: two hosts, and two VMs with an ordering between them.
    FOUNDING("founding", "the founding scenario"),
    OFFICE("office", "an office");

    private final String word;
    private final String title;

    Example(String word, String title) {
        this.word = word;
        this.title = title;
    }

    public static Optional<Example> named(String word) {
        return Arrays.stream(values()).filter(example -> example.word.equals(word)).findFirst();
    }

    public static List<String> words() {
        return Arrays.stream(values()).map(example -> example.word).toList();
    }

    public String title() {
        return title;
    }

    /// Returns the CIB's path relative to the project's root.
    public String file() {
        return "examples/" + word + "/cib.xml";
    }

    /// Returns the CIB's name as a class path resource.
    public String resource() {
        return "/io/systole/" + file();
    }
}
