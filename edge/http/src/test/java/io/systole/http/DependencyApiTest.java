package io.systole.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DependencyApiTest {
    private final TestServer server = TestServer.open();

    @AfterEach
    void close() {
        server.close();
    }

    private List<String> values(String id, String attribute) {
        return CibValues.entries(server.cluster.document(), "constraints")
                .filter(it -> it.id().equals(id))
                .map(it -> it.attribute(attribute, ""))
                .toList();
    }

    @Test
    void aDependencyIsPlannedAddedAndRemoved() throws Exception {
        String body = "{'vm': 'backup', 'on': 'db', 'startOnly': true}";
        server.expect(
                200,
                "If db fails, backup keeps running.",
                "POST",
                "/v1/plan",
                "{'depend': [%s]}".formatted(body));
        assertEquals(List.of(), values("order-db-backup", "symmetrical"));
        server.expect(202, "", "POST", "/v1/dependencies?reason=nightly", body);
        server.expect(202, "", "POST", "/v1/dependencies", body);
        assertEquals(List.of("false"), values("order-db-backup", "symmetrical"));
        assertEquals(
                Optional.of("nightly"),
                CibValues.option(server.cluster.document(), CibValues.REASON));
        server.expect(202, "", "DELETE", "/v1/dependencies/backup/db", "");
        assertEquals(List.of(), values("order-db-backup", "symmetrical"));
    }

    @Test
    void aSeparationIsReplacedAndRemoved() throws Exception {
        server.expect(
                202, "", "POST", "/v1/separations", "{'vms': ['dns1', 'dns2'], 'always': true}");
        assertEquals(List.of(), values("dns-apart", "score"));
        assertEquals(List.of("-INFINITY"), values("separate-dns1-dns2", "score"));
        server.expect(202, "", "DELETE", "/v1/separations/dns2,dns1", "");
        assertEquals(List.of(), values("separate-dns1-dns2", "score"));
    }

    @Test
    void anInterruptionMustBeAccepted() throws Exception {
        server.cluster.changeStatus(
                document -> CibValues.withOption(document, "scheduling-policy", "pacemaker"));
        String vms = "'vms': ['desk-1', 'desk-2', 'desk-3', 'desk-4'], 'always': true";
        server.expect(
                409,
                "urn:systole:would-interrupt",
                "POST",
                "/v1/separations",
                "{%s}".formatted(vms));
        server.expect(
                202, "", "POST", "/v1/separations", "{%s, 'acceptOutages': true}".formatted(vms));
    }

    @Test
    void badInputChangesNothing() throws Exception {
        Element before = server.cluster.document();
        server.expect(
                409,
                "wiki starts after db (db-then-wiki)",
                "POST",
                "/v1/dependencies",
                "{'vm': 'ldap', 'on': 'wiki'}");
        server.expect(
                200,
                "would be a cycle",
                "POST",
                "/v1/plan",
                "{'depend': [{'vm': 'desk-1', 'on': 'desk-2'}, {'vm': 'desk-2', 'on': 'desk-1'}]}");
        server.expect(
                409,
                "also applies to other resources",
                "DELETE",
                "/v1/dependencies/db/images-clone",
                "");
        server.expect(
                422,
                "Maybe you mean 'ldap'",
                "POST",
                "/v1/dependencies",
                "{'vm': 'db', 'on': 'ldpa'}");
        server.expect(404, "There is no VM", "DELETE", "/v1/separations/db,nothing", "");
        server.expect(400, "different VMs", "POST", "/v1/separations", "{'vms': ['db', 'db']}");
        assertTrue(CibValues.hasSameConfiguration(before, server.cluster.document()));
    }
}
