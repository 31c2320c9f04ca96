package io.systole.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Reads commands from the manual, so that tests run what users are told to.
public final class ManualPage {
    private ManualPage() {}

    /// Returns the block of shell commands that begins with these words.
    ///
    /// @param page its path below `docs`
    public static String block(String page, String beginning) {
        try {
            String text =
                    Files.readString(Path.of(System.getProperty("systole.home"), "docs", page));
            return Pattern.compile("(?s)```sh\\s+(%s.*?)```".formatted(Pattern.quote(beginning)))
                    .matcher(text)
                    .results()
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(page + " has no block: " + beginning))
                    .group(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
