package io.systole.control.guest.definition;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Something that only one guest may have. Two definitions share it after a copy in which only the name was changed.
public record GuestIdentity(Kind kind, String value) {
    private static final Pattern MAC =
            Pattern.compile(
                    "(?:<mac\\s+address|\\bmac)\\s*=\\s*['\"]?(\\p{XDigit}{2}(?::\\p{XDigit}{2}){5})");

    public enum Kind {
        DISK,
        UUID,
        MAC_ADDRESS
    }

    /// @param realPath resolves the links in the path of a disk
    public static List<GuestIdentity> of(Definition definition, UnaryOperator<String> realPath) {
        // For `xl`, the mode `w!` marks a disk that is meant to be shared.
        Stream<String> disks =
                DomainComparison.isDomainXml(definition)
                        ? DomainDisk.in(definition)
                                .filter(DomainDisk::isExclusive)
                                .map(DomainDisk::image)
                        : definition.uses().stream()
                                .filter(it ->
                                        it.role() == HostUse.Role.DISK
                                                && !definition.text().contains("w!"))
                                .map(HostUse::source);
        String settings = definition.text().replaceAll("(?s)<!--.*?-->|(?m:^\\s*#[^\\n]*)", "");
        return Stream.of(
                        disks.map(it ->
                                new GuestIdentity(
                                        Kind.DISK, it.startsWith("/") ? realPath.apply(it) : it)),
                        Stream.of(definition.uuid())
                                .filter(it -> !it.isEmpty())
                                .map(it ->
                                        new GuestIdentity(Kind.UUID, it.toLowerCase(Locale.ROOT))),
                        MAC.matcher(settings)
                                .results()
                                .map(it ->
                                        new GuestIdentity(
                                                Kind.MAC_ADDRESS,
                                                it.group(1).toLowerCase(Locale.ROOT))))
                .flatMap(it -> it)
                .distinct()
                .toList();
    }

    /// Returns a phrase such as `the UUID … of web`.
    public String describe(String owner) {
        String noun =
                switch (kind) {
                    case DISK -> "writable disk";
                    case UUID -> "UUID";
                    case MAC_ADDRESS -> "MAC address";
                };
        return "the %s %s of %s".formatted(noun, value, owner);
    }
}
