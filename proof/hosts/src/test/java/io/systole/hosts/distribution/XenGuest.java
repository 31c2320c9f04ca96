package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.until;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.WebClient;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A paravirtualized guest of `make-xen-image`. It is judged by the boot id and the count that it writes to its disk, and by
/// a client that asks it for that id all the time.
final class XenGuest {
    private record Tick(String boot, long count) {}

    private static final Pattern TICK = Pattern.compile("([-\\p{XDigit}]{36}) (\\d+)\n");

    /// For the last phase of a migration. It is half a minute by the machines' clocks, and less than a boot takes.
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(2);

    private final XenCluster cluster;
    private final String name;
    private final Path disk;
    private final WebClient client;
    private final List<String> boots = new ArrayList<>();

    private XenGuest(XenCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.disk = cluster.disk(name);
        this.client = cluster.clientOf(address(name));
        untilBooted();
    }

    /// Waits for its next boot, and until that answers the client.
    void untilBooted() {
        cluster.until(name + " has booted", this::hasBootedAgain);
        boots.add(tick().boot());
        untilAnswers();
        forgetSilence();
    }

    boolean hasBootedAgain() {
        return read(disk).filter(it -> !boots.contains(it.boot())).isPresent();
    }

    void untilAnswers() {
        Instant now = Instant.now();
        cluster.until(name + " answers", () -> client.hasAnsweredSince(address(name), now));
    }

    void forgetSilence() {
        var _ = client.takeLongestSilence(address(name));
    }

    /// Defines a guest on one host, and starts it with `xl` alone.
    static XenGuest startByXl(XenCluster cluster, String name, Machine host) {
        host.write(
                "/etc/xen/%s.cfg".formatted(name),
                """
                name = "%1$s"
                type = "pv"
                memory = 128
                kernel = "/boot/unpacked"
                ramdisk = "/boot/domU"
                extra = "%2$s"
                disk = [ "phy:/dev/disk/by-id/%1$s,xvda,w" ]
                vif = [ "mac=%3$s,bridge=xenbr0" ]
                """
                        .formatted(name, kernelOptions(name), mac(name)));
        host.run("xl create /etc/xen/%s.cfg".formatted(name));
        return new XenGuest(cluster, name);
    }

    /// Defines a guest on one host, and starts it with libvirt alone.
    static XenGuest startByLibvirt(XenCluster cluster, String name, Machine host) {
        host.write(
                "/root/%s.xml".formatted(name),
                """
                <domain type='xen'>
                  <name>%1$s</name>
                  <memory unit='MiB'>128</memory>
                  <os>
                    <type>linux</type>
                    <kernel>/boot/unpacked</kernel>
                    <initrd>/boot/domU</initrd>
                    <cmdline>%2$s</cmdline>
                  </os>
                  <devices>
                    <disk type='block'><driver name='phy'/><source dev='/dev/disk/by-id/%1$s'/><target dev='xvda'/></disk>
                    <interface type='bridge'><mac address='%3$s'/><source bridge='xenbr0'/></interface>
                    <console type='pty'/>
                  </devices>
                </domain>
                """
                        .formatted(name, kernelOptions(name), mac(name)));
        host.run(
                "virsh --connect xen:///system 'define /root/%1$s.xml; start %1$s'"
                        .formatted(name));
        return new XenGuest(cluster, name);
    }

    private static String kernelOptions(String name) {
        return "console=hvc0 quiet mitigations=off cryptomgr.notests init_on_alloc=0 ipv6.disable=1 ADDRESS="
                + address(name);
    }

    /// The name's last character is a digit.
    private static String address(String name) {
        return "10.77.0.5" + name.substring(name.length() - 1);
    }

    private static String mac(String name) {
        return "00:16:3e:00:00:0" + name.substring(name.length() - 1);
    }

    String url() {
        return "http://%s/".formatted(address(name));
    }

    /// Waits until it counts on, and answers. It must not have booted unexpectedly, nor have left its client waiting since the last call.
    void assertUninterrupted() {
        long before = tick().count();
        until(name + " counts", () -> tick().count() != before);
        assertEquals(boots.getLast(), tick().boot(), "the boot id on the disk of " + name);
        untilAnswers();
        assertEquals(
                boots, client.boots(address(name)), "the boots that have answered for " + name);
        Duration silence = client.takeLongestSilence(address(name));
        String text = "%s was silent for at most %d s".formatted(name, silence.toSeconds());
        cluster.note(text);
        assertTrue(silence.compareTo(LONGEST_SILENCE) < 0, text);
    }

    private Tick tick() {
        return read(disk).orElseThrow();
    }

    private static Optional<Tick> read(Path disk) {
        try (InputStream in = Files.newInputStream(disk)) {
            Matcher tick = TICK.matcher(new String(in.readNBytes(64), US_ASCII));
            return tick.lookingAt()
                    ? Optional.of(new Tick(tick.group(1), Long.parseLong(tick.group(2))))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
