package io.systole.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WaitNoticesTest {
    private final WaitNotices notices = new WaitNotices();
    private final PrintStream screen = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);

    private List<Integer> secondsWithANotice(int seconds, String... awaited) {
        return IntStream.rangeClosed(1, seconds)
                .filter(_ -> notices.afterSecond(List.of(awaited)).isPresent())
                .boxed()
                .toList();
    }

    @Test
    void noticesBecomeRarerUntilTheCommandPrintsSomething() {
        assertEquals(List.of(5, 15, 35, 75, 135, 195), secondsWithANotice(200, "xen2"));
        notices.watched(screen).println("vm1 is adopted.");
        assertEquals(List.of(5), secondsWithANotice(10, "xen2"));
    }

    @Test
    void aPromptOrAnEditorIsNotInterrupted() {
        assertEquals(List.of(), secondsWithANotice(200));
        assertEquals(
                Optional.of("Still waiting for xen1 and xen2"),
                notices.afterSecond(List.of("xen1", "xen2")));
    }

    @Test
    void aFailedOutputIsStillNoticed() {
        PrintStream watched = notices.watched(screen);
        screen.close();
        watched.print("lost");
        assertTrue(watched.checkError());
    }
}
