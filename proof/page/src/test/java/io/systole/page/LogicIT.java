package io.systole.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// The modules of the page that know no document: their tests are scripts, too, in the directory `logic`.
class LogicIT {
    private static final String SITE = "http://page.test/";

    private static final Path TESTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("proof/page/src/test/resources/logic");

    @TestFactory
    List<DynamicNode> logic() throws IOException {
        var tests = new ArrayList<DynamicNode>();
        try (var chromium = Chromium.start();
                var files = Files.list(TESTS)) {
            var page = chromium.browser().newPage();
            page.route(SITE + "**", LogicIT::answer);
            page.navigate(SITE);
            for (Path file : files.sorted().toList())
                for (Map<String, String> result : results(page, file.getFileName().toString()))
                    tests.add(
                            DynamicTest.dynamicTest(
                                    result.get("name"),
                                    () -> assertEquals("", result.get("failure"))));
        }
        return tests;
    }

    @SuppressWarnings("unchecked")
    private static List<Map<String, String>> results(Page page, String file) {
        String script =
                "async (file) => { await import(`/logic/${file}`);"
                        + " return (await import('/logic/promise.js')).results.splice(0) }";
        return (List<Map<String, String>>) page.evaluate(script, file);
    }

    private static void answer(Route route) {
        String path = URI.create(route.request().url()).getPath();
        if (path.equals("/")) {
            route.fulfill(new Route.FulfillOptions().setContentType("text/html").setBody(""));
            return;
        }
        Path file =
                path.startsWith("/logic/")
                        ? TESTS.resolve(path.substring("/logic/".length()))
                        : WebFolder.PATH.resolve(path.substring(1));
        route.fulfill(new Route.FulfillOptions().setContentType("text/javascript").setPath(file));
    }
}
