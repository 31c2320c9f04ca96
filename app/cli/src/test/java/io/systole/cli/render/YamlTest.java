package io.systole.cli.render;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class YamlTest {
    private enum State {
        AT_RISK
    }

    private record Host(
            NodeName name, State state, Optional<String> note, List<Map<String, Integer>> parts) {}

    @Test
    void recordsAreWrittenAsInJson() {
        var host =
                new Host(
                        new NodeName("xen1"),
                        State.AT_RISK,
                        Optional.empty(),
                        List.of(Map.of("a", 1), Map.of()));
        assertEquals(
                """
                - name: xen1
                  state: at-risk
                  parts:
                    - a: 1
                    - {}
                """,
                Yaml.write(List.of(host)));
    }

    @Test
    void linesAndEmptyListsSurvive() {
        assertEquals("[]\n", Yaml.write(List.of()));
        assertEquals("- |-\n  a: b\n  # c\n", Yaml.write(List.of("a: b\n# c")));
    }

    @Test
    void aTextThatLooksLikeSomethingElseIsQuoted() {
        assertEquals(
                "- \"no\"\n- \"1.5\"\n- \"2026-01-05\"\n- \"a: b\"\n- \"\"\n- new kernel\n",
                Yaml.write(List.of("no", "1.5", "2026-01-05", "a: b", "", "new kernel")));
    }
}
