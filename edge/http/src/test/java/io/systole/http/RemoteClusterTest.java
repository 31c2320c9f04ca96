package io.systole.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.http.client.RemoteCluster;
import io.systole.http.client.RemoteException;
import io.systole.http.client.RemoteServer;
import io.systole.http.client.RemoteServer.Credentials;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("ci")
class RemoteClusterTest {
    private static RemoteServer server(TestServer server, String user, Predicate<String> isKnown) {
        return new RemoteServer(
                URI.create(server.url), Optional.of(new Credentials(user, "secret")), isKnown);
    }

    @Test
    void aClusterIsTheSameFromAfar() throws Exception {
        try (var server = TestServer.open();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
            assertTrue(
                    CibValues.hasSameConfiguration(server.cluster.document(), remote.document()));
            assertEquals(Policy.CONTINUITY, remote.policy());
            assertEquals(server.cluster.votes().orElseThrow(), remote.votes().orElseThrow());
            var heard = new LinkedBlockingQueue<Element>();
            remote.watch(heard::add);

            Element basis = remote.document();
            Element changed = CibValues.withOption(basis, "cluster-name", "bureau");
            assertEquals(ClusterReply.accepted(), remote.change(basis, changed));
            assertEquals("bureau", CibValues.option(remote.document(), "cluster-name").get());
            assertEquals(new ClusterReply.Outdated(), remote.change(basis, changed));

            heard.clear();
            server.cluster.changeStatus(document -> document.with("have-quorum", "0"));
            Element reported = heard.poll(30, TimeUnit.SECONDS);
            assertEquals("0", reported.attribute("have-quorum", ""));
        }
    }

    @Test
    void theHostsReportsArriveAsAttributesAndInTheChecks() throws Exception {
        var load =
                LoadReport.parse(
                                new NodeName("kvm1"),
                                FakeCluster.NOW.getEpochSecond()
                                        + " 30 16.00 65536 0.50 0|web 1.25 512 7")
                        .orElseThrow();
        try (var server = TestServer.open();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
            server.cluster.attributes = ReportAttributes.ofLoads(List.of(load));

            assertEquals(server.cluster.attributes, remote.reports().attributes());

            assertTrue(server.get("/v1/checks").body().contains("\"resource\":\"web\""));
        }
    }

    @Test
    void theConfigurationsOfThePastAreThoseOfTheServer() throws Exception {
        try (var server = TestServer.open();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
            for (String name : List.of("bureau", "ufficio"))
                server.cluster.change(
                        server.cluster.document(),
                        CibValues.withOption(server.cluster.document(), "cluster-name", name));
            var history =
                    remote.configurations(FakeCluster.NOW.minusSeconds(60), Disclosure.MASKED);
            assertEquals(
                    List.of(
                            "cluster_property_set cib-bootstrap-options: cluster-name = ufficio (was bureau)"),
                    history.changes().getLast().changes());
            Element earlier = history.document(history.changes().getFirst());
            assertEquals("bureau", CibValues.option(earlier, "cluster-name").get());
        }
    }

    @Test
    @Timeout(120)
    void aSuspendedGuestIsReportedAlthoughTheDocumentStaysTheSame() throws Exception {
        try (var server = TestServer.open();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
            var trouble =
                    new LeftoverDomain(
                            "vm1",
                            new NodeName("kvm1"),
                            LeftoverDomain.Kind.SUSPENDED,
                            "It stands still.",
                            "Try",
                            "systole cleanup vm1");
            server.cluster.troubles = List.of(trouble);
            while (!server.get("/v1/state").body().contains("vm1 is suspended on kvm1"))
                remote.pause();
            assertTrue(server.get("/v1/why/kvm1").body().contains(trouble.sentence()));
            assertEquals(new Reported.Known<>(List.of(trouble)), remote.leftoverDomains());
        }
    }

    @Test
    void aServerIsTrustedByItsFingerprint() throws Exception {
        try (var server = TestServer.withSignIn()) {
            assertThrows(
                    RemoteException.class,
                    () -> RemoteCluster.connect(server(server, "anna", _ -> false)));
            RemoteCluster.connect(server(server, "otto", _ -> true)).close();
        }
    }

    @Test
    void whoMaySeeOnlyAPartOfTheClusterIsToldWhySoThatNothingIsSeen() throws Exception {
        try (var server = TestServer.withSignIn()) {
            var refused =
                    assertThrows(
                            RemoteException.class,
                            () -> RemoteCluster.connect(server(server, "emil", _ -> true)));
            assertEquals(RemoteException.Reason.NOT_ALLOWED, refused.reason());
            assertTrue(refused.toString().contains("hide a part of it from emil"));
        }
    }

    @Test
    void aCleanUpOfAVmInDoubtNeedsConsent() throws Exception {
        Path file =
                Path.of(
                        System.getProperty("systole.home"),
                        "app/cli/src/test/resources/reported/xml-missing-on-target.xml");
        Element inDoubt =
                ((ReadResult.Read) CibReader.read(Files.readString(file), "cib.xml")).cib().root();
        try (var server = TestServer.open();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
            var heard = new LinkedBlockingQueue<Element>();
            remote.watch(heard::add);
            server.cluster.changeStatus(
                    _ -> CibValues.withOption(inDoubt, "scheduling-policy", "continuity"));
            assertNotNull(heard.poll(30, TimeUnit.SECONDS));

            String refusal = remote.cleanUp("web").refusal().orElseThrow();
            assertTrue(refusal.contains("can start web twice"), refusal);
            assertEquals(List.of(), server.cluster.deeds);
            assertEquals(
                    ClusterReply.accepted(), remote.cleanUpDespiteRisk("web", Optional.empty()));
            assertEquals(List.of("clean up web"), server.cluster.deeds);
        }
    }

    @Test
    void aCleanUpOnOneHostLeavesTheOthersAlone() throws Exception {
        try (var server = TestServer.open();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
            remote.cleanUp("db", new NodeName("kvm2"));
            remote.cleanUpDespiteRisk("db", Optional.of(new NodeName("kvm3")));
            assertFalse(remote.cleanUp("db", new NodeName("nowhere")).isAccepted());
            assertEquals(
                    List.of("clean up db on kvm2", "clean up db on kvm3"), server.cluster.deeds);
        }
    }

    @Test
    void aChangeKeepsTheTextOfOthers() throws Exception {
        try (var server = TestServer.open()) {
            server.change(it -> CibValues.withOption(it, "owner", "Größe 日本"));
            try (var remote = RemoteCluster.connect(server(server, "anna", _ -> false))) {
                Element basis = remote.document();
                remote.change(basis, CibValues.withOption(basis, "cluster-name", "bureau"));
            }
            assertEquals(
                    Optional.of("Größe 日本"), CibValues.option(server.cluster.document(), "owner"));
            server.expect(404, "日本", "GET", "/v1/why/%E6%97%A5%E6%9C%AC", "");
        }
    }

    @Test
    void onlyWhoMayChangeTheClusterGetsItsSecrets() throws Exception {
        try (var server = TestServer.withSignIn()) {
            Element before = server.cluster.document();
            server.cluster.change(before, CibValues.withOption(before, "password", "hunter"));
            try (var viewer = RemoteCluster.connect(server(server, "otto", _ -> true));
                    var operator = RemoteCluster.connect(server(server, "anna", _ -> true))) {
                assertEquals(
                        Optional.of("hunter"), CibValues.option(operator.document(), "password"));
                assertEquals(
                        Optional.of("******"), CibValues.option(viewer.document(), "password"));
            }
            String otto = Base64.getEncoder().encodeToString("otto:secret".getBytes(UTF_8));
            for (String path :
                    List.of(
                            "document",
                            "configuration",
                            "configurations",
                            "configurations/0.1",
                            "journal",
                            "decisions/1"))
                assertEquals(
                        403,
                        server.send(
                                        server.request("/v1/" + path + "?showSecrets=true")
                                                .header("Authorization", "Basic " + otto))
                                .statusCode(),
                        path);
        }
    }

    @Test
    void theQueryOfACheckIsInNoAnswer() throws Exception {
        try (var server = TestServer.open()) {
            server.change(it ->
                    ResourceSettings.with(it, "db", "service-check", "https://db/h?key=hunter"));
            for (String path : List.of("state", "resources/db", "document")) {
                String answer = server.get("/v1/" + path).body();
                assertTrue(
                        answer.contains("https://db/h?******") && !answer.contains("hunter"), path);
            }
        }
    }

    @Test
    void aViewerIsToldThatChangesAreNotAllowed() throws Exception {
        try (var server = TestServer.withSignIn();
                var remote = RemoteCluster.connect(server(server, "otto", _ -> true))) {
            var refused = assertThrows(RemoteException.class, () -> remote.cleanUp("db"));
            assertEquals(RemoteException.Reason.NOT_ALLOWED, refused.reason());
            assertTrue(refused.toString().contains("otto may see the cluster"), refused.toString());
        }
    }

    @Test
    void aSignInEndsWithItsPassword() throws Exception {
        try (var server = TestServer.withSignIn();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> true))) {
            server.changePassword();
            assertThrows(RemoteException.class, () -> remote.cleanUp("db"));
            server.cluster.changeStatus(document -> document.with("have-quorum", "0"));
            assertThrows(
                    RemoteException.class,
                    () -> {
                        for (int i = 0; i < 150; i++) remote.pause();
                    });
        }
    }

    @Test
    void whoLosesTheRightToSeeTheClusterDoesNotWaitForever() throws Exception {
        try (var server = TestServer.withSignIn();
                var remote = RemoteCluster.connect(server(server, "anna", _ -> true))) {
            server.roles.remove("anna");
            server.cluster.changeStatus(document -> document.with("have-quorum", "0"));
            var refused =
                    assertThrows(
                            RemoteException.class,
                            () -> {
                                for (int i = 0; i < 150; i++) remote.pause();
                            });
            assertEquals(RemoteException.Reason.NOT_ALLOWED, refused.reason());
        }
    }
}
