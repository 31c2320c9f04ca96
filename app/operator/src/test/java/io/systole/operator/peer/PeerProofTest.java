package io.systole.operator.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.NodeName;
import io.systole.operator.certificate.OwnCertificate;
import io.systole.operator.certificate.ServerCertificate;
import io.systole.operator.certificate.TestCertificates;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs.Result;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class PeerProofTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    @TempDir private Path directory;

    /// @param attribute what xen2 has published
    private static Peers peers(String attribute) {
        String answer = "name=\"systoled\" host=\"xen2\" value=\"%s\"".formatted(attribute);
        return new Peers(new PacemakerTools((_, _) -> new Result(0, answer, "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "RSASSA-PSS", "Ed25519"})
    void eachUsualKindOfKeyMakesAProof(String algorithm) throws Exception {
        ServerCertificate shared = TestCertificates.forServers(directory, algorithm, 1);
        String proof = PeerProof.make(shared, shared.fingerprint(), NOW);
        assertTrue(PeerProof.isValid(proof, shared, peers(":7410 " + shared.fingerprint()), NOW));
    }

    @Test
    void itNeedsTheKeyOfAMemberAndHoldsForOneRecipientAndAFewMinutes() throws Exception {
        ServerCertificate own = new OwnCertificate(directory).get("xen1", NOW);
        ServerCertificate member = TestCertificates.forServers(directory, "EC", 1);
        Peers peers = peers("- " + member.fingerprint());
        String proof = PeerProof.make(member, own.fingerprint(), NOW);

        for (int seconds : List.of(-300, 0, 300))
            assertTrue(PeerProof.isValid(proof, own, peers, NOW.plusSeconds(seconds)));
        for (int seconds : List.of(-301, 301))
            assertFalse(PeerProof.isValid(proof, own, peers, NOW.plusSeconds(seconds)));
        assertFalse(PeerProof.isValid(proof, member, peers, NOW), "made for another host");

        String unannounced = PeerProof.make(own, own.fingerprint(), NOW);
        String withOtherKey =
                proof.substring(0, proof.lastIndexOf('.'))
                        + unannounced.substring(unannounced.lastIndexOf('.'));
        String withOtherTime = (NOW.getEpochSecond() + 1) + proof.substring(proof.indexOf('.'));
        for (String wrong :
                List.of(
                        unannounced,
                        withOtherKey,
                        withOtherTime,
                        "",
                        "..",
                        proof + "!",
                        member.fingerprint()))
            assertFalse(PeerProof.isValid(wrong, own, peers, NOW), wrong);
    }

    @Test
    void aDaemonWithAPortIsAskedByItsHostsNameAndOneWithoutAnAddressIsNotAsked() throws Exception {
        var here = new NodeName("xen1");
        assertEquals(
                Map.of(new NodeName("xen2"), new Peer("xen2:7410", "AB:CD")),
                peers(":7410 AB:CD").others(here));
        assertEquals(Map.of(), peers("- AB:CD").others(here));
    }
}
