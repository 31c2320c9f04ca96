package io.systole.schedulerd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.pacemaker.tools.NodeAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PublishedAttributesTest {
    private record Recorder(List<String> calls) implements NodeAttributes {
        @Override
        public void set(String node, String name, String value) {
            calls.add("set " + name);
        }

        @Override
        public void delete(String node, String name) {
            calls.add("delete " + name);
        }

        @Override
        public void refresh() {
            calls.add("refresh");
        }
    }

    @Test
    void theWaitForAServiceIsDeletedOnlyIfItsVmIsGone() {
        var recorder = new Recorder(new ArrayList<>());
        String cib =
                """
                <cib>
                  <configuration><resources>
                    <primitive id="db" class="ocf" provider="heartbeat" type="VirtualDomain"/>
                  </resources></configuration>
                  <status><node_state id="1" uname="xen1"><transient_attributes id="1">
                    <instance_attributes id="status-1">
                      <nvpair id="a" name="#systole-starting-db" value="1"/>
                      <nvpair id="b" name="#systole-starting-gone" value="1"/>
                      <nvpair id="c" name="pingd" value="1"/>
                    </instance_attributes>
                  </transient_attributes></node_state></status>
                </cib>
                """;

        new PublishedAttributes(recorder)
                .publish(Asker.read(cib), DaemonDecision.AtRest.NOTHING, Optional.empty());

        assertEquals(List.of("delete #systole-starting-gone"), recorder.calls());
    }
}
