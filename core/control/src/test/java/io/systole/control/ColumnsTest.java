package io.systole.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.control.text.output.Columns;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColumnsTest {
    @Test
    void oneLongCellDoesNotWidenTheOtherRows() {
        String error = "x".repeat(200);
        assertEquals(
                "WHAT     WHY\nstarted  a\n" + error + "  b\n",
                Columns.of(
                        List.of(
                                List.of("WHAT", "WHY"),
                                List.of("started", "a"),
                                List.of(error, "b"))));
    }

    @Test
    void aColumnMayBeEmpty() {
        assertEquals("a    b\n", Columns.of(List.of(List.of("a", "", "b"))));
    }
}
