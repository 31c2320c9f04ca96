package io.systole.control.guest.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The reader on damaged definitions. `-Dseed=N` repeats a run, and `-Dtexts=N` makes it longer.
@Tag("ci")
class DefinitionFuzzTest {
    private static final String XEN =
            """
            name = "mail" # the server
            memory = 512; vcpus = 2
            bootloader = "pygrub"
            disk = [ 'phy:/dev/vg/mail,xvda,w', "format=raw, vdev=xvdb, access=r, target=/srv/b.img", 'drbd:mail,xvdc,w' ]
            vif = [ 'mac=00:16:3e:00:00:01,bridge=br0' ]
            pci = [ '03:00.0' ]
            """;

    private static final List<String> SAMPLES =
            List.of(
                    DomainEditorTest.DEFINED,
                    DomainEditorTest.RUNNING,
                    DomainEditorTest.AFTER_SNAPSHOT,
                    XEN);

    private static final List<String> PIECES =
            List.of(
                    "<",
                    ">",
                    "/>",
                    "'",
                    "\"",
                    "\\",
                    "&",
                    "&#10;",
                    "&lt;",
                    "\n",
                    "\r\n",
                    "\t",
                    "#",
                    "[",
                    "]",
                    ",",
                    "=",
                    "%s",
                    "$1",
                    "ü",
                    "\uFEFF",
                    "\uFFFD",
                    "\0",
                    "-1",
                    "99999999999999999999",
                    "<!-- <a> -->",
                    "<![CDATA[<b>]]>",
                    "<?x <c> ?>",
                    "<!DOCTYPE a>",
                    " a='>'",
                    "<metadata/>",
                    "<devices/>",
                    "<readonly/>",
                    "<source/>",
                    "<backingStore/>",
                    "<disk/>",
                    "<interface/>",
                    "<vcpu/>",
                    "<currentMemory>x</currentMemory>",
                    "<os firmware='efi'><nvram/></os>",
                    "<hostdev><source><address bus='0x'/></source></hostdev>",
                    "<tpm><backend type='emulator'/></tpm>");

    private final long seed = Long.getLong("seed", 59);
    private final Random random = new Random(seed);

    private String damaged() {
        var text = new StringBuilder(SAMPLES.get(random.nextInt(SAMPLES.size())));
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            int at = random.nextInt(text.length() + 1);
            int line = text.indexOf("\n", at) + 1;
            int next = Math.max(line, text.indexOf("\n", line) + 1);
            switch (random.nextInt(5)) {
                case 0 -> text.insert(at, PIECES.get(random.nextInt(PIECES.size())));
                case 1 -> text.insert(line, PIECES.get(random.nextInt(PIECES.size())));
                case 2 -> text.delete(at, at + random.nextInt(8));
                case 3 -> text.delete(line, next);
                default -> text.insert(line, text.substring(line, next));
            }
        }
        return text.toString();
    }

    @Test
    void eachTextIsReadOrRefusedAndWhatIsReadCanFollowItsGuest() {
        int texts = Integer.getInteger("texts", 5000);
        int valid = 0;
        for (int i = 0; i < texts; i++) {
            String text = damaged();
            try {
                if (isValid(text)) valid++;
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError(
                        "with -Dseed=%d, text %d:%n%s".formatted(seed, i, text), failure);
            }
        }
        assertTrue(
                valid > texts / 10 && valid < texts * 9 / 10,
                valid + " valid texts with -Dseed=" + seed);
    }

    private static boolean isValid(String text) {
        assertTrue(DefinitionChecksum.of(text).matches("\\d+"));
        ParseResult parsed = Definition.parse(Definition.Kind.of(text), text);
        if (!(parsed instanceof Definition definition)) {
            var invalid = (ParseResult.Invalid) parsed;
            assertFalse(invalid.what().isBlank());
            assertTrue(invalid.line() <= text.lines().count() + 1);
            return false;
        }
        assertEquals(text, definition.text());
        if (definition.kind() == Definition.Kind.XEN) return true;
        assertEquals(definition.name(), Definition.domainName(text));
        var guest = (Definition) Definition.ofGuest(DomainEditorTest.AFTER_SNAPSHOT);
        Definition followed = DomainEditor.adopting(definition, guest, DeviceChange::isOfImage);
        assertEquals(
                List.of(),
                DomainComparison.between(followed, guest).stream()
                        .filter(DeviceChange::isOfImage)
                        .toList());
        Definition kept =
                DomainEditor.keepingState(
                        DomainEditor.withUuid(
                                DomainEditor.adopting(definition, guest, _ -> true), "1"),
                        Optional.of(new StateCopy("/s", true, "4711")));
        assertEquals(kept, Definition.parse(Definition.Kind.LIBVIRT, kept.text()));
        assertTrue(kept.isTpmKept() && kept.stateCopy().isPresent());
        return true;
    }
}
