package io.systole.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.microsoft.playwright.Page;
import io.systole.pacemaker.tools.SystoleVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Every view, light and dark, on a large screen, a small one and a phone.
class ViewsIT extends BrowserFixture {
    private static final List<String> VIEWS =
            List.of(
                    "overview",
                    "overview/drain/kvm2",
                    "overview/vm/db",
                    "overview/host/kvm2",
                    "overview/maintenance",
                    "overview/balance",
                    "dependencies",
                    "dependencies/of/db",
                    "vms",
                    "vms/vm/db",
                    "timeline",
                    "fencing",
                    "doctor",
                    "configuration");

    private static final List<Integer> WIDTHS = List.of(1440, 1024, 390);

    private static SimulatedServer cluster;

    @BeforeAll
    static void startCluster() {
        cluster = SimulatedServer.of("office", 30);
    }

    @AfterAll
    static void endCluster() {
        if (cluster != null) cluster.close();
    }

    private static void show(Page page, String view) {
        page.evaluate("view => { location.hash = view }", view);
        // Until all answers are there.
        page.waitForTimeout(700);
    }

    @Test
    void theDoctorNamesTheVersionOfTheBuild() {
        var page = open(cluster);
        show(page, "doctor");
        String heading = text(page, "This is Systole").textContent();
        assertTrue(heading.contains(SystoleVersion.read()), heading);
    }

    @Test
    void nothingKeepsPeopleFromUsingIt() throws IOException {
        var page = open(cluster);
        var barriers = new ArrayList<String>();
        for (String view : VIEWS) {
            show(page, view);
            for (String barrier : barriers(page)) barriers.add(view + ", " + barrier);
        }
        show(page, "overview");
        page.locator(".top select").selectOption("lose kvm2");
        text(page, "If kvm2 failed,").waitFor();
        barriers.addAll(barriers(page));
        assertEquals(List.of(), barriers);
    }

    @Test
    void nothingJumpsWhileAHostIsDrained() {
        try (var own = SimulatedServer.of("office", 60)) {
            var page = open(own);
            show(page, "overview/drain/kvm2");
            page.locator(".panel .button.main").click();
            text(page, "have left").waitFor();
            var places = new LinkedHashSet<>();
            while (page.getByText("May be shut down").count() == 0) {
                places.add(
                        page.evaluate(
                                "() => [...document.querySelectorAll('.host h2, .carriers, .timetable thead')]"
                                        + ".map(it => Math.round(it.getBoundingClientRect().top)).join()"));
                page.waitForTimeout(200);
            }
            assertEquals(1, places.size(), places.toString());
        }
    }

    @Test
    void nothingOverlapsAtAnyWidth() throws IOException {
        String layout = read("/browser/layout.js");
        var page = open(cluster);
        var overlaps = new ArrayList<String>();
        for (int width : WIDTHS) {
            page.setViewportSize(width, 900);
            for (String view : VIEWS) {
                show(page, view);
                for (Object overlap : (List<?>) page.evaluate(layout))
                    overlaps.add("%s at %d: %s".formatted(view, width, overlap));
            }
        }
        assertEquals(List.of(), overlaps);
    }
}
