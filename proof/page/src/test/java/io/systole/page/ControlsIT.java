package io.systole.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.ElementHandle;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.TimeoutError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Presses each kind of control in each view, against the real API, and confirms each plan. `controls.txt` lists them.
@Tag("full")
class ControlsIT extends BrowserFixture {
    private static final int SPEED = 200;

    private static final String AT_REST =
            "() => page.cluster.settled && ![...page.cluster.hosts.values()].some((it) => /draining|refilling/.test(it.state))";

    private final Set<String> faults = new LinkedHashSet<>();
    private final Set<Object> seen = new LinkedHashSet<>();

    /// The words of the buttons and plans with which changes were confirmed.
    private final List<String> announced = new ArrayList<>();

    private Page page;
    private String pressed = "";
    private boolean isConfirming;

    @Test
    void eachControlWorksAndOnlyAConfirmationChangesTheCluster() throws IOException {
        List<String> script =
                read("/browser/controls.txt")
                        .lines()
                        .filter(it -> !it.isEmpty() && !it.startsWith("#"))
                        .toList();
        try (var cluster = SimulatedServer.of("office", SPEED)) {
            page = open(cluster);
            page.evaluate(read("/browser/controls.js"));
            watchRequests();
            for (String line : script)
                switch (line.charAt(0)) {
                    case '=' -> show(line.substring(2));
                    case '>' -> cluster.type(line.substring(2));
                    case '?' -> {}
                    default -> press(line);
                }
            for (String row : cluster.end().table()) {
                String vm = row.split(" ", 2)[0];
                if (row.matches("\\S+ +\\d+ +[1-9].*") && !announced.contains(vm))
                    faults.add(vm + " was stopped, and no confirmation has named it");
            }
        } finally {
            for (Object kind : seen)
                if (!script.contains(kind.toString()) && !script.contains("? " + kind))
                    faults.add("unknown control: " + kind);
            faults.forEach(System.out::println);
        }
        assertEquals(Set.of(), faults);
    }

    private void watchRequests() {
        page.onRequest(request -> {
            boolean changes =
                    !request.method().equals("GET") && !request.url().endsWith("/v1/plan");
            if (changes && !isConfirming)
                faults.add(
                        "%s: %s %s without a confirmation"
                                .formatted(pressed, request.method(), request.url()));
        });
        page.onResponse(response -> {
            if (!response.ok() && response.status() != 409)
                faults.add("%s: %d from %s".formatted(pressed, response.status(), response.url()));
        });
    }

    private void show(String view) {
        page.evaluate("view => { location.hash = view }", view);
        awaitRest();
    }

    /// First lets the page draw what the last step has changed.
    private void awaitRest() {
        page.waitForTimeout(200);
        page.waitForFunction(AT_REST);
    }

    private void press(String kind) {
        awaitRest();
        ElementHandle control = find(kind);
        seen.addAll((List<?>) page.evaluate("() => Object.keys(controls())"));
        pressed = kind;
        if (String.valueOf(control.getAttribute("class")).contains("confirm"))
            confirm(page.locator(".panel .confirm"));
        else if (kind.startsWith("select"))
            control.press(kind.equals("select Other VM") ? "End" : "ArrowDown");
        else if (kind.startsWith("input") && !kind.equals("input HOST")) type(kind, control);
        else {
            boolean hasPlan = control.getAttribute("aria-haspopup") != null;
            control.dispatchEvent("click");
            if (hasPlan) confirmPlan();
        }
    }

    private ElementHandle find(String kind) {
        try {
            return page.waitForFunction("kind => controls()[kind]", kind).asElement();
        } catch (TimeoutError missing) {
            throw new AssertionError(
                    "after '%s' there is no '%s'".formatted(pressed, kind), missing);
        }
    }

    /// A filter is emptied again, so that it hides no control.
    private static void type(String kind, ElementHandle field) {
        field.fill(kind.contains("check") ? "tcp://192.0.2.7:25" : "db");
        if (kind.startsWith("input Fi")) field.fill("");
    }

    /// A refusal must have a next step. A second confirmation accepts a risk that only the answer to the first has named.
    private void confirmPlan() {
        Locator dialog = page.locator("#plan[open]");
        Locator next = dialog.locator(".confirm, .refusal .suggested").last();
        next.waitFor();
        if (dialog.locator(".confirm").count() == 0) next.click();
        confirm(dialog.locator(".confirm"));
        if (dialog.count() == 0) return;
        assertEquals(1, dialog.locator(".confirm").count(), pressed + ": " + dialog.textContent());
        confirm(dialog.locator(".confirm"));
    }

    private void confirm(Locator button) {
        String words =
                button.textContent() + " " + page.locator("#plan .outages b").allTextContents();
        announced.addAll(List.of(words.split("[^\\w-]+")));
        Object changes = page.evaluate("() => page.changes");
        isConfirming = true;
        button.click();
        page.waitForFunction(
                "before => !page.isSending && (page.problem || page.changes > before)", changes);
        // That event may have come from an earlier change.
        page.waitForCondition(() -> (Boolean) page.evaluate("() => isCurrent()"));
        page.waitForTimeout(200);
        // The dialog closes in the next frame, which can be late on a busy machine.
        page.evaluate("() => new Promise(requestAnimationFrame)");
        isConfirming = false;
    }
}
