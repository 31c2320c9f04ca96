package io.systole.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;

/// A test that uses the page as a person does.
abstract class BrowserFixture {
    /// Playwright works on one thread, and so does each class.
    private static final ThreadLocal<Chromium> CHROMIUM = new ThreadLocal<>();

    private final List<String> errors = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void startBrowser() {
        if (Chromium.program().isPresent()) CHROMIUM.set(Chromium.start());
    }

    /// For each test, because Failsafe does not report a class that is aborted before its first test.
    @BeforeEach
    void browserIsInstalled() {
        Chromium.assumeInstalled();
    }

    @AfterAll
    static void closeBrowser() {
        Optional.ofNullable(CHROMIUM.get()).ifPresent(Chromium::close);
        CHROMIUM.remove();
    }

    @AfterEach
    void nothingWentWrongInTheBrowser() {
        assertEquals(List.of(), errors);
    }

    Page open() {
        return CHROMIUM.get().open(errors);
    }

    Page open(SimulatedServer simulation) {
        Page page = open();
        page.navigate(simulation.url());
        text(page, "Protected.").waitFor();
        // The hosts boot first.
        text(page, "The cluster can lose").waitFor();
        return page;
    }

    static String read(String resource) throws IOException {
        try (var in = BrowserFixture.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /// What keeps people from using the page as it is now, light and dark.
    static List<String> barriers(Page page) throws IOException {
        var barriers = new ArrayList<String>();
        page.evaluate(read("/axe.min.js"));
        for (ColorScheme theme : List.of(ColorScheme.LIGHT, ColorScheme.DARK)) {
            page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
            Object found =
                    page.evaluate(
                            "async () => (await axe.run()).violations.flatMap(it =>"
                                    + " it.nodes.map(node => `${it.id}: ${node.html}`))");
            for (Object barrier : (List<?>) found) barriers.add(theme + ": " + barrier);
        }
        return barriers;
    }

    static Locator text(Page page, String text) {
        return page.getByText(text).first();
    }

    static void click(Locator part, AriaRole role, String name) {
        part.getByRole(role, new Locator.GetByRoleOptions().setName(name).setExact(true))
                .first()
                .click();
    }

    /// Presses a button that shows a plan, and confirms the plan.
    static void confirm(Locator part, String name) {
        click(part, AriaRole.BUTTON, name + "…");
        confirm(part.page());
    }

    /// Confirms the plan that is shown.
    static void confirm(Page page) {
        page.locator("#plan .confirm").click();
    }

    /// The command that stands beside a button, as its copy would be.
    static String commandBeside(Page page, String button) {
        return page.locator(".actions")
                .filter(
                        new Locator.FilterOptions()
                                .setHas(
                                        page.getByRole(
                                                AriaRole.BUTTON,
                                                new Page.GetByRoleOptions()
                                                        .setName(button)
                                                        .setExact(true))))
                .locator(".command span")
                .first()
                .textContent();
    }

    static void press(Page page, String... keys) {
        for (String key : keys) page.keyboard().press(key);
    }
}
