package io.systole.control.request.service;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/// What a host finds out about a guest whose check fails.
///
/// @param bootedBefore the guest has not booted after this time, as far as it was on this host; empty if that is unknown
/// @param obstacle     what explains the failure, or could not be found out, as a clause
/// @param diskRequests the number of its requests to its disks. Present only if its guest agent was connected, and is silent
public record GuestCondition(
        Optional<Instant> bootedBefore, Optional<String> obstacle, OptionalLong diskRequests) {
    public static GuestCondition unknown(String cause) {
        return new GuestCondition(
                Optional.empty(),
                Optional.of("its state is unknown (%s)".formatted(cause)),
                OptionalLong.empty());
    }

    public String format() {
        return "%d %d %s"
                .formatted(
                        bootedBefore.map(Instant::toEpochMilli).orElse(-1L),
                        diskRequests.orElse(-1),
                        obstacle.orElse(""));
    }

    public static GuestCondition parse(String line) {
        String[] words = (line + " ").split(" ", 3);
        return new GuestCondition(
                Optional.of(Long.parseLong(words[0]))
                        .filter(it -> it >= 0)
                        .map(Instant::ofEpochMilli),
                Optional.of(words[2].strip()).filter(it -> !it.isEmpty()),
                LongStream.of(Long.parseLong(words[1])).filter(it -> it >= 0).findAny());
    }
}
