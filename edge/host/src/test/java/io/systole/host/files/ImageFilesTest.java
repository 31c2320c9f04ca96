package io.systole.host.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.status.OutdatedDisk;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.NewerImages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The search for newer images in real files, whose headers are those of qcow2.
class ImageFilesTest {
    @TempDir private Path directory;

    private String image(String name, String backing, int modified) throws IOException {
        byte[] text = backing.getBytes(StandardCharsets.UTF_8);
        var header =
                ByteBuffer.allocate(512)
                        .putInt(0x514649fb)
                        .putInt(3)
                        .putLong(text.length == 0 ? 0 : 112)
                        .putInt(text.length)
                        .put(112, text);
        Path file = Files.write(directory.resolve(name), header.array());
        Files.setLastModifiedTime(file, FileTime.from(Instant.ofEpochSecond(modified)));
        return file.toRealPath().toString();
    }

    private List<String> newerThan(String image, String format, String... inUse)
            throws IOException {
        var definition =
                (Definition)
                        Definition.parse(
                                Definition.Kind.LIBVIRT,
                                """
                                <domain>
                                  <name>db</name>
                                  <memory>1024</memory>
                                  <devices><disk><driver type='%s'/><source file='%s'/><target dev='vda'/></disk></devices>
                                </domain>
                                """
                                        .formatted(format, image));
        return new NewerImages(new ImageFiles(new MountGuard(Path.of("/"))), List.of(inUse))
                .of(definition).stream().map(OutdatedDisk::used).toList();
    }

    @Test
    void theLastOfTwoSnapshotsIsFoundAlthoughTheFirstIsEmpty() throws IOException {
        String base = image("db.qcow2", "", 100);
        image("first", "db.qcow2", 99);
        String second = image("zweite Größe", directory + "/first", 101);
        assertEquals(List.of(second), newerThan(base, "qcow2"));
    }

    @Test
    void aCommitShowsInTheBackingFile() throws IOException {
        String base = image("db.qcow2", "", 102);
        assertEquals(List.of(base), newerThan(image("db.backup", base, 101), "qcow2"));
    }

    @Test
    void oldOverlaysAndOtherGuestsAreNoAlarm() throws IOException {
        String template = image("template", "", 50);
        String own = image("db.qcow2", template, 100);
        image("db.old-backup", own, 90);
        image("web.qcow2", template, 200);
        image("circle", "circle", 200);
        Files.writeString(directory.resolve("short"), "QFI");
        assertEquals(List.of(), newerThan(own, "qcow2", image("clone", own, 200)));
    }

    @Test
    void aGuestCannotNameABackingFileInItsRawDisk() throws IOException {
        assertEquals(List.of(), newerThan(image("db.img", image("other", "", 200), 100), "raw"));
    }
}
