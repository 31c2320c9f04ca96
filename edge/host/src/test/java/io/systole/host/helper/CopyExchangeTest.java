package io.systole.host.helper;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Verb;
import io.systole.host.ssh.SshHosts;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What the root helper of kvm1 writes. The files of kvm2 are in a directory of their own.
@EnabledOnOs(OS.LINUX)
class CopyExchangeTest {
    private static final NodeName HERE = new NodeName("kvm1");
    private static final NodeName THERE = new NodeName("kvm2");

    private final DefinitionCopy first = DefinitionCopy.next(xml("/first"), Stream.empty());
    private final DefinitionCopy second =
            DefinitionCopy.next(xml("/second"), first.versions().stream());
    private final DomainHosts hosts =
            new DomainHosts() {
                @Override
                public boolean isAllowed() {
                    return true;
                }

                @Override
                public List<Reply> execute(NodeName host, List<Call> calls) {
                    return new SshHosts(_ -> List.of("sh"))
                            .execute(
                                    host,
                                    calls.stream()
                                            .map(it ->
                                                    new Call(
                                                            it.verb(),
                                                            file(host).toString(),
                                                            it.text()))
                                            .toList());
                }
            };

    @TempDir private Path root;
    private HelperService helper;

    private static String xml(String disk) {
        return "<domain>\n<name>db</name>\n<memory>1</memory><devices><disk><source file='%s'/><target dev='vda'/></disk></devices>\n</domain>\n"
                .formatted(disk);
    }

    private String configuration() {
        return """
        <configuration><nodes><node id='1' uname='kvm1'/><node id='2' uname='kvm2'/><node id='3' uname='kvm3'/></nodes><resources>
          <primitive id='db' class='ocf' provider='heartbeat' type='VirtualDomain'>
            <instance_attributes id='p'><nvpair id='c' name='config' value='%s'/></instance_attributes></primitive>
        </resources></configuration>
        """
                .formatted(file(HERE));
    }

    private Path file(NodeName host) {
        return root.resolve(host + "/db.xml");
    }

    @BeforeEach
    void start() throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("proc/self")).resolve("mounts"),
                "none / ext4 rw 0 0");
        Files.createFile(
                Files.createDirectories(root.resolve("run/libvirt/qemu")).resolve("db.xml"));
        Programs programs =
                (_, command) ->
                        new Programs.Result(
                                0,
                                switch (command.getFirst()) {
                                    case "cibadmin" ->
                                            command.contains("--no-children")
                                                    ? "<cib validate-with='pacemaker-3.9'/>"
                                                    : configuration();
                                    case "virsh" ->
                                            "running (booted)\n\n"
                                                    + xml("/overlay")
                                                            .replace("<domain>", "<domain id='1'>");
                                    default -> HERE.value();
                                },
                                "");
        helper = new HelperService(programs, root, root, _ -> hosts);
    }

    private void give(NodeName host, DefinitionCopy copy) {
        var former =
                DefinitionCopy.of(
                        hosts.execute(host, List.of(new Call(Verb.READ_COPY, ""))).getFirst());
        assertTrue(hosts.execute(host, List.of(copy.write("", former))).getFirst().isOk());
    }

    private String ask(String verb, long number, String digest) {
        return helper.ask(
                "%s 0 kvm2, db:%d:%s%s"
                        .formatted(verb, number, digest, verb.equals("follow") ? " disk:vda" : ""));
    }

    private void assertHas(NodeName host, String text) throws IOException {
        assertEquals(text, Files.readString(file(host)));
    }

    @Test
    void aMissingOrOlderCopyIsReplaced() throws IOException {
        give(THERE, first);
        assertTrue(ask("fetch", 1, first.digest()).startsWith("db CURRENT"));
        give(THERE, second);
        assertTrue(ask("fetch", 2, second.digest()).startsWith("db CURRENT"));
        assertHas(HERE, second.text());
    }

    @Test
    void anEditByHandIsNeitherOverwrittenNorSpread() throws IOException {
        give(THERE, second);
        give(HERE, first);
        Files.writeString(file(HERE), "by hand");
        assertTrue(ask("fetch", 2, second.digest()).startsWith("db EDITED"));
        assertHas(HERE, "by hand");
        give(HERE, first);
        Files.writeString(file(THERE), "by hand");
        assertTrue(
                ask("fetch", 9, DefinitionCopy.digest("by hand".getBytes(UTF_8)))
                        .startsWith("db OLDER"));
        assertHas(HERE, first.text());
    }

    @Test
    void aForgedVersionBringsNoOlderCopyBack() throws IOException {
        give(HERE, second);
        give(THERE, first);
        assertTrue(ask("fetch", 1, first.digest()).startsWith("db NEWER"));
        ask("fetch", 99, first.digest());
        assertHas(HERE, second.text());
    }

    @Test
    void theImagesOfAnUnrecordedVersionAreComparedWithThoseOfTheRecordedOne() {
        give(HERE, second);
        assertEquals("ok", ask("images", 1, first.digest()).strip());
        give(THERE, first);
        assertEquals("vda /second /first\nok", ask("images", 1, first.digest()));
    }

    @Test
    void libvirtsOwnDefinitionIsReportedOnlyIfItIsNewer() throws IOException {
        give(HERE, first);
        Path own =
                Files.writeString(
                        Files.createDirectories(root.resolve("etc/libvirt/qemu")).resolve("db.xml"),
                        first.text().replace("<devices>", "<vcpu>2</vcpu><devices>"));
        Files.setLastModifiedTime(own, FileTime.from(Instant.now().plusSeconds(5)));
        assertTrue(
                helper.ask("guests 0 db")
                        .contains("db found libvirt-changed 2 CPUs instead of 1 CPU"));
        Files.setLastModifiedTime(own, FileTime.fromMillis(0));
        assertFalse(helper.ask("guests 0 db").contains("libvirt-changed"));
    }

    @Test
    void theGuestsImageGoesIntoTheCurrentVersionOnAllHostsThatAnswer() throws IOException {
        give(HERE, first);
        give(THERE, second);
        helper.ask("guests 0 db");
        assertTrue(ask("follow", 2, second.digest()).matches("3 \\w{64}\nkvm3\nok"));
        assertTrue(Files.readString(file(HERE)).contains("/overlay"));
        assertHas(THERE, Files.readString(file(HERE)));
    }
}
