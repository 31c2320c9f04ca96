package io.systole.page;

import static org.junit.jupiter.api.Assumptions.abort;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The browser of the distribution. Without it the tests that need it are skipped.
record Chromium(Playwright playwright, Browser browser) implements AutoCloseable {
    /// For machines that do much else at the same time.
    private static final double PATIENCE_MILLIS = 60_000;

    static Optional<Path> program() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, "chromium"))
                .filter(Files::isExecutable)
                .findFirst();
    }

    static Path assumeInstalled() {
        return program()
                .orElseGet(() -> abort("chromium is not on the PATH: apt install chromium"));
    }

    static Chromium start() {
        Path program = assumeInstalled();
        var environment = Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");
        var playwright = Playwright.create(new Playwright.CreateOptions().setEnv(environment));
        // Chromium's sandbox does not work for root.
        boolean isRoot = System.getProperty("user.name").equals("root");
        var options =
                new LaunchOptions()
                        .setExecutablePath(program)
                        .setArgs(isRoot ? List.of("--no-sandbox") : List.of());
        return new Chromium(playwright, playwright.chromium().launch(options));
    }

    /// An empty window.
    ///
    /// @param errors gets the errors of scripts, and what the browser refused them
    Page open(List<String> errors) {
        var options =
                new Browser.NewContextOptions()
                        .setViewportSize(1440, 900)
                        .setReducedMotion(ReducedMotion.REDUCE);
        var page = browser.newContext(options).newPage();
        page.onPageError(errors::add);
        page.onConsoleMessage(message -> {
            // These are answers, which the page shows.
            boolean isAnswer = message.text().matches(".*status of (401|409).*");
            if (message.type().equals("error") && !isAnswer)
                errors.add(message.text() + " at " + message.location());
        });
        page.setDefaultTimeout(PATIENCE_MILLIS);
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
        return page;
    }

    @Override
    public void close() {
        playwright.close();
    }
}
