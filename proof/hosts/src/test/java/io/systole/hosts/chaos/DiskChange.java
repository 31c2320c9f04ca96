package io.systole.hosts.chaos;

import static io.systole.hosts.cluster.Await.pause;

import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Host;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A guest has just begun to write to another image. Observes when the cluster learns of it.
///
/// The witness is another host than the guest's: only what has arrived there outlasts the guest's host. It knows as soon as its CIB
/// has a note that names the image, or its definition has the image and there is no note. The times are up to half a second late.
final class DiskChange {
    private final String image;
    private final Instant at = Instant.now();
    private volatile @Nullable Instant known;
    private volatile @Nullable Instant abandoned;

    DiskChange(DomainCluster domains, WritingGuest guest, String image) {
        this.image = image;
        Host home = guest.host();
        Host witness =
                domains.hosts().stream().filter(it -> !it.equals(home)).findFirst().orElseThrow();
        String file = Path.of(image).getFileName().toString();
        Thread.ofVirtual()
                .start(() -> {
                    while (isObserved()) {
                        String note = domains.outdatedDisks(witness, guest);
                        if (note.isEmpty()
                                ? guest.definedImage(witness).equals(image)
                                : note.contains(file)) {
                            if (abandoned == null) known = Instant.now();
                        } else pause(Duration.ofMillis(250));
                    }
                });
    }

    String image() {
        return image;
    }

    Duration age() {
        return Duration.between(at, Instant.now());
    }

    boolean isObserved() {
        return known == null && abandoned == null;
    }

    /// Ends the observation, because the disk changes again or the guest's host goes down.
    void abandon() {
        if (abandoned == null) abandoned = Instant.now();
    }

    /// How long it took until the cluster knew; empty if it did not know when the observation ended.
    Optional<Duration> discovery() {
        return Optional.ofNullable(known).map(it -> Duration.between(at, it));
    }

    /// For how long the cluster was seen not to know: until `discovery`, or else until the end of the observation.
    Duration ignorance() {
        return discovery()
                .orElseGet(() -> abandoned == null ? age() : Duration.between(at, abandoned));
    }
}
