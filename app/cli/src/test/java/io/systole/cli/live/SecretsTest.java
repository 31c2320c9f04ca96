package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.secret.CibMasking;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.past.history.CibUpdate;
import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalCopy;
import io.systole.pacemaker.journal.JournalReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The password of the fence devices was changed from `hunter-old` to `hunter-new`, and then a VM was moved.
class SecretsTest extends SimulatedCommands {
    @TempDir private Path directory;
    private final HttpClient client = HttpClient.newHttpClient();
    private ApiServer server;
    private String before = "";
    private Instant written = Instant.now().minusSeconds(3600);

    private static Element withPassword(Element element, String password) {
        if (element.id().endsWith("-password"))
            return element.with("name", "password").with("value", password);
        return element.withChildren(
                element.children().stream().map(child -> withPassword(child, password)).toList());
    }

    @BeforeEach
    void changeThePassword() throws IOException {
        cluster = started(document -> withPassword(document, "hunter-old"));
        before = "0." + cluster.document().attribute("epoch", "");
        var documents = new ArrayList<>(List.of(cluster.document()));
        cluster.watch(documents::add);
        cluster.change(cluster.document(), withPassword(cluster.document(), "hunter-new"));
        assertEquals(0, type("pin domU1 xen2 --yes"), out + err);
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            for (Element document : documents) {
                written = written.plusSeconds(1);
                journal.write(written, new CibUpdate(document, Optional.empty()));
            }
        }
        server =
                ApiServer.start(
                        new ServedCluster(
                                cluster,
                                InstantSource.system(),
                                _ -> Policy.CONTINUITY,
                                new JournalReader(directory),
                                "test",
                                Optional::empty,
                                "0.9.0"),
                        List.of(new Listener.Loopback(0)),
                        Authenticator.REJECT_ALL);
    }

    @AfterEach
    void close() {
        client.shutdownNow();
        server.close();
    }

    private String url() {
        return "http://127.0.0.1:" + server.port();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(url() + path));
    }

    private String get(String path) throws Exception {
        return client.send(request(path).build(), BodyHandlers.ofString()).body();
    }

    private int put(String xml) throws Exception {
        var request =
                request("/v1/configuration")
                        .header("Content-Type", "application/xml")
                        .header(
                                "If-Match",
                                "\"0.%s\"".formatted(cluster.document().attribute("epoch", "")))
                        .PUT(BodyPublishers.ofString(xml));
        return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }

    private static void assertMasked(String text) {
        assertTrue(text.contains("******") && !text.contains("hunter"), text);
    }

    private void assertPassword(String password) {
        assertTrue(
                CibValues.hasSameConfiguration(
                        withPassword(cluster.document(), password), cluster.document()),
                password);
    }

    @Test
    void commandsShowSecretsOnlyWhenAskedAndARollbackRestoresThem() {
        for (String source : List.of(" --journal " + directory, " --server " + url()))
            for (String command :
                    List.of(
                            "config history",
                            "config diff " + before,
                            "history -o json",
                            "config rollback --plan " + before)) {
                type(command + source);
                assertMasked(out + err);
                type(command + source + " --show-secrets");
                assertReported("hunter-old");
            }
        assertEquals(
                0,
                type("config rollback %s --yes --no-wait --server %s".formatted(before, url())),
                err);
        assertMasked(out + err);
        assertPassword("hunter-old");
    }

    @Test
    void theApiShowsSecretsOnlyWhenAsked() throws Exception {
        for (String path :
                List.of(
                        "/v1/document",
                        "/v1/configuration",
                        "/v1/configurations",
                        "/v1/configurations/" + before)) {
            assertMasked(get(path));
            assertTrue(get(path + "?showSecrets=true").contains("hunter-"), path);
        }
        byte[] journal =
                client.send(request("/v1/journal").build(), BodyHandlers.ofByteArray()).body();
        assertMasked(
                CibWriter.write(
                        new JournalCopy((_, _) -> journal)
                                .at(written)
                                .orElseThrow()
                                .update()
                                .document()));
    }

    @Test
    void aMaskedDocumentNeedsRestartsOnlyWhereTheTrueOneDoes() {
        assertTrue(isSettledIfMasked(cluster.document()));
        assertFalse(isSettledIfMasked(withPassword(cluster.document(), "hunter-third")));
    }

    private boolean isSettledIfMasked(Element document) {
        return ClusterView.of(
                        CibMasking.of(document, cluster.now()), cluster.now(), Policy.CONTINUITY)
                .isSettled();
    }

    @Test
    void aMaskThatIsSentBackStandsForItsTrueValueOrIsRefused() throws Exception {
        assertEquals(204, put(get("/v1/configuration").replace("192.168.7.11", "192.168.7.99")));
        assertPassword("hunter-new");
        assertEquals(
                422,
                put(get("/v1/configuration").replace("fence-xen1-password", "another-password")));
        assertPassword("hunter-new");
        assertEquals(204, put(get("/v1/configurations/" + before)));
        assertPassword("hunter-old");
    }
}
