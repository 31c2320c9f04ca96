package io.systole.control.guest.definition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The networks that are tested for a VM.
class DefinedNetworksTest {
    private static String networks(Definition.Kind kind, String text) {
        return ((Definition) Definition.parse(kind, text))
                .networks().stream().map(GuestNetwork::describe).toList().toString();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "bridge | <source bridge='br0'/> | [bridge br0]",
                "bridge | <source bridge='br0'/><vlan><tag id='5'/><tag id='6'/></vlan> | [bridge br0 (VLAN 5), bridge br0 (VLAN 6)]",
                "network | <source network='default' bridge='virbr0'/> | [network default]",
                "direct | <source dev='eth1' mode='bridge'/> | [interface eth1]",
                "direct | <source dev='eth1' mode='passthrough'/> | []",
                "user | <model type='virtio'/> | []",
                "bridge | <source bridge='../../etc'/> | []"
            })
    void ofLibvirt(String type, String inside, String expected) {
        assertEquals(
                expected,
                networks(
                        Definition.Kind.LIBVIRT,
                        "<domain>\n<name>a</name>\n<memory>1024</memory><devices><interface type='%s'>%s</interface></devices></domain>"
                                .formatted(type, inside)));
    }

    @Test
    void ofXl() {
        assertEquals(
                "[bridge br0, bridge br1 (VLAN 10), bridge br1 (VLAN 20)]",
                networks(
                        Definition.Kind.XEN,
                        "name = 'a'\nmemory = 64\nvif = [ 'bridge=br0', 'vlan=10p/20, bridge=br1', '' ]\n"));
    }
}
