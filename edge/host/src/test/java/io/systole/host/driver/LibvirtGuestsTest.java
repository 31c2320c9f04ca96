package io.systole.host.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibvirtGuestsTest {
    @TempDir private Path root;

    private static String dump(String state, String name) {
        return "%s\n\n<domain type='kvm'>\n<name>%s</name><memory>1</memory>\n</domain>\n"
                .formatted(state, name);
    }

    @Test
    void anAnswerThatCannotBeUnderstoodIsAFailureOfThatDomainAlone() throws IOException {
        Path running = Files.createDirectories(root.resolve("run/libvirt/qemu"));
        for (String name : List.of("db", "web", "mail"))
            Files.createFile(running.resolve(name + ".xml"));
        String output =
                dump("pausiert (Benutzer)", "db")
                        + dump("running (booted)", "web")
                        + dump("已暂停 (用户)", "mail");
        var answer =
                new LibvirtGuests((_, _) -> new Programs.Result(0, output, ""), root)
                        .running("qemu:///system", List.of("db", "web", "mail", "stopped"));
        assertEquals(Set.of("web"), answer.running().keySet());
        assertEquals(Set.of("db", "mail"), answer.unreadable().keySet());
    }
}
