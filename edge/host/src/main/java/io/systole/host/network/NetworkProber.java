package io.systole.host.network;

import io.systole.control.guest.definition.GuestNetwork;
import io.systole.control.guest.network.NetworkProbe;
import io.systole.control.guest.network.Uplink;
import io.systole.host.files.FileErrors;
import io.systole.host.network.NetworkDevices.Attachment;
import io.systole.host.network.NetworkDevices.Outlet;
import io.systole.model.NodeName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Sends test frames on the guests' networks, and answers those of other hosts until its next test. One thread at a time may test.
public final class NetworkProber {
    private static final int ROUNDS = 5;

    /// A round is counted in pauses and not by the clock, so that a process that stands still takes that for no silence.
    private static final int PAUSES_PER_ROUND = 8;

    private static final Duration PAUSE = Duration.ofMillis(25);

    /// @param outlets by the hash of the network
    /// @param missing the answers that have yet to come
    private record Test(int self, Map<Integer, List<Outlet>> outlets, Set<TestFrame> missing) {}

    /// By the index of their port. That of 0 also sends.
    private final Map<Integer, PacketSocket> sockets = new ConcurrentHashMap<>();

    private volatile Test current = new Test(0, Map.of(), Set.of());

    /// @param networks each with its VMs
    public List<NetworkProbe> probe(
            NodeName self,
            List<NodeName> peers,
            Map<GuestNetwork, List<String>> networks,
            NetworkDevices devices)
            throws InterruptedException {
        long nonce = ThreadLocalRandom.current().nextLong();
        var test = new Test(hash(self), new HashMap<>(), ConcurrentHashMap.newKeySet());
        var attachments = new LinkedHashMap<GuestNetwork, Attachment>();
        for (GuestNetwork network : networks.keySet())
            attach(network, devices, /* listens= */ !peers.isEmpty())
                    .ifPresent(it -> {
                        attachments.put(network, it);
                        if (peers.isEmpty() || it.obstacle().isPresent()) return;
                        test.outlets.put(hash(network), it.outlets());
                        peers.forEach(peer -> test.missing.add(answer(network, peer, nonce)));
                    });
        current = test;
        closeUnused(test);
        for (int pause = 0; pause < ROUNDS * PAUSES_PER_ROUND && !test.missing.isEmpty(); pause++) {
            if (pause % PAUSES_PER_ROUND == 0)
                for (int network :
                        test.missing.stream().map(TestFrame::network).distinct().toList())
                    for (Outlet it : test.outlets.getOrDefault(network, List.of()))
                        send(
                                new TestFrame(/* isAnswer= */ false, network, test.self, nonce),
                                TestFrame.BROADCAST,
                                it);
            Thread.sleep(PAUSE);
        }
        var results = new ArrayList<NetworkProbe>();
        attachments.forEach((network, it) ->
                results.add(
                        new NetworkProbe(
                                network.key(),
                                it.label(),
                                networks.getOrDefault(network, List.of()),
                                it.uplink(),
                                peers.stream()
                                        .filter(peer ->
                                                it.obstacle().isEmpty()
                                                        && !test.missing.contains(
                                                                answer(network, peer, nonce)))
                                        .toList(),
                                it.obstacle().filter(_ -> !peers.isEmpty()))));
        return results;
    }

    private static int hash(NodeName host) {
        return host.value().hashCode();
    }

    private static int hash(GuestNetwork network) {
        return network.key().hashCode();
    }

    private static TestFrame answer(GuestNetwork network, NodeName peer, long nonce) {
        return new TestFrame(/* isAnswer= */ true, hash(network), hash(peer), nonce);
    }

    private Optional<Attachment> attach(
            GuestNetwork network, NetworkDevices devices, boolean listens) {
        Optional<Attachment> found = Optional.empty();
        try {
            found = devices.find(network);
            if (listens && found.isPresent())
                for (int port : ports(found.get().outlets()).toList())
                    if (!sockets.containsKey(port))
                        sockets.put(port, new PacketSocket(port, this::receive));
            return found;
        } catch (IOException failure) {
            return Optional.of(
                    new Attachment(
                            network.describe(),
                            found.map(Attachment::uplink).orElse(Uplink.UNKNOWN),
                            List.of(),
                            Optional.of(FileErrors.describe(failure))));
        }
    }

    private static Stream<Integer> ports(List<Outlet> outlets) {
        return Stream.concat(
                Stream.of(0), outlets.stream().filter(Outlet::isPort).map(Outlet::device));
    }

    private void closeUnused(Test test) {
        var used =
                test.outlets.values().stream()
                        .flatMap(NetworkProber::ports)
                        .collect(Collectors.toSet());
        sockets.forEach((port, it) -> {
            if (!used.contains(port)) it.close();
        });
        sockets.keySet().retainAll(used);
    }

    private void send(TestFrame frame, String to, Outlet outlet) {
        PacketSocket socket = sockets.get(0);
        if (socket != null)
            socket.send(frame.encode(to, outlet.address(), outlet.tag()), outlet.device());
    }

    private void receive(byte[] bytes, int device) {
        Test test = current;
        TestFrame frame = TestFrame.decode(bytes).orElse(null);
        if (frame == null || frame.sender() == test.self) return;
        String source = TestFrame.source(bytes);
        for (Outlet it : test.outlets.getOrDefault(frame.network(), List.of())) {
            if (it.device() != device) continue;
            if (frame.isAnswer()) test.missing.remove(frame);
            // The bridges of cloned hosts may have the same address.
            else
                send(
                        new TestFrame(
                                /* isAnswer= */ true, frame.network(), test.self, frame.nonce()),
                        source.equals(it.address()) ? TestFrame.BROADCAST : source,
                        it);
        }
    }
}
