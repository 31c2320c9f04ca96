package io.systole.pacemaker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.model.Limits;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MessagesTest {
    private static final int BUFFER = 128 * 1024;

    private static String longText() {
        return "<cib>ä %s</cib>".formatted("0123456789".repeat(40_000));
    }

    private static Optional<Message> readAll(Iterable<byte[]> frames) throws Exception {
        var reader = new MessageReader();
        Optional<Message> read = Optional.empty();
        for (byte[] frame : frames) {
            assertTrue(read.isEmpty(), "something comes after the last part");
            read = reader.read(frame);
        }
        return read;
    }

    @ParameterizedTest
    @EnumSource
    void aTextArrivesAsItWasSent(HeaderLayout layout) throws Exception {
        for (String text : new String[] {"<a/>", longText()}) {
            var message = readAll(MessageWriter.event(layout, 7, text, BUFFER)).orElseThrow();
            assertEquals(text, new String(message.text().whole(), UTF_8));
            assertEquals(7, message.number());
            assertEquals(layout, message.layout());
        }
    }

    @ParameterizedTest
    @EnumSource
    void nothingIsLongerThanTheBufferOfTheClient(HeaderLayout layout) {
        for (byte[] frame : MessageWriter.event(layout, 1, longText(), BUFFER))
            assertTrue(frame.length <= BUFFER, frame.length + " bytes");
    }

    @Test
    void theOldLayoutPacksOnlyWhatDoesNotFit() {
        var header =
                header(MessageWriter.event(HeaderLayout.UNTIL_3_0_0, 1, "<a/>", BUFFER).getFirst());
        assertEquals(5, header.getInt(24), "length with the zero byte");
        assertEquals(0, header.getInt(28), "length if packed");
        assertEquals(0x10000, header.getInt(32), "flags: an event");
        assertEquals(1, header.get(36), "version");
        assertEquals(45, header.getInt(8), "length of everything");

        header =
                header(
                        MessageWriter.event(HeaderLayout.UNTIL_3_0_0, 1, longText(), BUFFER)
                                .getFirst());
        assertEquals(0x10001, header.getInt(32), "flags: an event, packed");
        assertEquals(longText().getBytes(UTF_8).length + 1, header.getInt(24));
    }

    @Test
    void theNewLayoutNumbersItsParts() {
        var parts = MessageWriter.event(HeaderLayout.FROM_3_0_1, 3, longText(), BUFFER);
        assertEquals(4, parts.size());
        for (int i = 0; i < parts.size(); i++) {
            var header = header(parts.get(i));
            assertEquals(3, header.getInt(0), "number of the message");
            assertEquals(i == 3 ? 0x190000 : 0x90000, header.getInt(28), "flags");
            assertEquals(1, header.get(32), "version");
            assertEquals(i, header.getShort(34), "number of the part");
            assertEquals(
                    0, parts.get(i)[parts.get(i).length - 1], "each part ends with a zero byte");
        }
    }

    @Test
    void aCompressedTextThatIsDamagedCutOrOfAnotherLengthIsRefused() throws Exception {
        byte[] whole = compressedRequest(longText());
        List<Consumer<ByteBuffer>> faults =
                List.of(
                        it -> it.putInt(50, ~it.getInt(50)),
                        it -> it.putInt(28, it.getInt(28) - 5),
                        it -> it.putInt(24, it.getInt(24) - 1),
                        it -> it.putInt(24, it.getInt(24) + 9));
        for (var fault : faults) {
            byte[] frame = whole.clone();
            fault.accept(header(frame));
            Message message = new MessageReader().read(frame).orElseThrow();
            assertThrows(MalformedMessageException.class, message.text()::whole);
            assertInstanceOf(
                    SchedulerRequest.Reading.Unreadable.class, SchedulerRequest.read(message));
        }
    }

    @Test
    void aCompressedRequestOfManyMegabytesIsReadWholeAndInOrder() throws Exception {
        var ids = IntStream.range(0, 200_000).mapToObj(Integer::toString).toList();
        var message =
                new MessageReader()
                        .read(
                                compressedRequest(
                                        "<cib><a id='"
                                                + String.join("'/><a id='", ids)
                                                + "'/></cib>"))
                        .orElseThrow();

        assertTrue(SchedulerRequest.isRequest(message));
        var asked =
                assertInstanceOf(
                        SchedulerRequest.Reading.Asked.class, SchedulerRequest.read(message));
        assertEquals(
                ids, asked.question().document().children().stream().map(Element::id).toList());
    }

    private static byte[] compressedRequest(String document) {
        String text = "<q crm_task='pe_calc'><crm_xml>" + document + "</crm_xml></q>";
        return MessageWriter.request(HeaderLayout.UNTIL_3_0_0, 1, text, BUFFER).getFirst();
    }

    private static ByteBuffer header(byte[] frame) {
        return ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Test
    void aPartOutOfTurnIsRefusedAndTheNextMessageIsRead() throws Exception {
        var parts = MessageWriter.event(HeaderLayout.FROM_3_0_1, 3, longText(), BUFFER);
        var reader = new MessageReader();
        reader.read(parts.get(0));
        assertThrows(MalformedMessageException.class, () -> reader.read(parts.get(2)));
        Optional<Message> read = Optional.empty();
        for (byte[] part : parts) read = reader.read(part);
        assertArrayEquals(longText().getBytes(UTF_8), read.orElseThrow().text().whole());
    }

    @Test
    void whateverArrivesIsReadOrRefused() {
        long seed = Long.getLong("systole.random.seed", new Random().nextLong());
        var random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            HeaderLayout layout =
                    random.nextBoolean() ? HeaderLayout.UNTIL_3_0_0 : HeaderLayout.FROM_3_0_1;
            String text = "<a>%s</a>".formatted("x".repeat(random.nextInt(300)));
            byte[] frame =
                    MessageWriter.event(layout, i, text, random.nextInt(100, 1000)).getFirst();
            for (int changes = random.nextInt(4); changes > 0; changes--)
                frame[random.nextInt(Math.min(frame.length, 60))] = (byte) random.nextInt();
            byte[] cut = Arrays.copyOf(frame, random.nextInt(frame.length + 1));
            try {
                new MessageReader().read(cut).ifPresent(SchedulerRequest::read);
            } catch (MalformedMessageException refused) {
                assertTrue(refused.toString().length() > 10);
            } catch (RuntimeException failure) {
                throw new AssertionError("-Dsystole.random.seed=" + seed, failure);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aMessageBeyondTheLimitIsRefusedOnceAndTheNextIsRead(HeaderLayout layout) throws Exception {
        var reader = new MessageReader(new Limits(1_000_000));
        var refusals = new ArrayList<String>();
        for (byte[] part : MessageWriter.request(layout, 1, "x".repeat(2_000_000), 128 * 1024)) {
            try {
                assertTrue(reader.read(part).isEmpty());
            } catch (MalformedMessageException refused) {
                refusals.add(refused.toString());
            }
        }
        assertEquals(1, refusals.size());
        assertTrue(refusals.getFirst().contains("larger than 1 MB"));
        assertTrue(
                reader.read(MessageWriter.request(layout, 2, "<a/>", 1024).getFirst()).isPresent());
    }
}
