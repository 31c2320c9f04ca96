package io.systole.model;

import java.util.Map;
import java.util.Optional;

/// The Pacemaker release that a cluster runs. Its methods cover all differences between releases that matter to Systole.
///
/// @param concurrentFencingBuiltIn whether this is a 2.x built with `default-concurrent-fencing`; the CIB doesn't show that
public record PacemakerVersion(Version release, boolean concurrentFencingBuiltIn) {
    private static final Version V2_1_5 = Version.parse("2.1.5");
    private static final Version V2_1_7 = Version.parse("2.1.7");
    private static final Version V2_1_8 = Version.parse("2.1.8");
    private static final Version V3 = Version.parse("3");
    private static final Version V3_0_1 = Version.parse("3.0.1");

    /// The newest release that Systole knows. It is also assumed if no version is given.
    public static final PacemakerVersion NEWEST =
            new PacemakerVersion(Version.parse("3.0.2"), /* concurrentFencingBuiltIn= */ false);

    /// Maps the cluster options that were renamed after 3.0.1 from their new name to their old one.
    private static final Map<String, String> OLD_OPTION_NAMES =
            Map.of(
                    "fencing-enabled", "stonith-enabled",
                    "fencing-action", "stonith-action",
                    "fencing-reaction", "fence-reaction",
                    "fencing-timeout", "stonith-timeout",
                    "fencing-watchdog-timeout", "stonith-watchdog-timeout",
                    "fencing-max-attempts", "stonith-max-attempts",
                    "stop-removed-resources", "stop-orphan-resources",
                    "cancel-removed-actions", "stop-orphan-actions");

    /// Reads the value of `dc-version`, such as `2.1.5-a3f44794f94`.
    public static Optional<PacemakerVersion> parse(String text) {
        var release = Version.parse(text);
        return release.parts().isEmpty()
                ? Optional.empty()
                : Optional.of(new PacemakerVersion(release, /* concurrentFencingBuiltIn= */ false));
    }

    /// Reads what `pacemakerd --features` prints.
    public static Optional<PacemakerVersion> ofFeatures(String output) {
        boolean concurrent = output.contains("default-concurrent-fencing");
        return parse(output.replace("Pacemaker", ""))
                .map(it -> new PacemakerVersion(it.release, concurrent));
    }

    /// Returns the old name of a cluster option, if this release does not know the given name yet.
    public Optional<String> nameInsteadOf(String option) {
        return release.above(V3_0_1)
                ? Optional.empty()
                : Optional.ofNullable(OLD_OPTION_NAMES.get(option));
    }

    /// Whether each host records its feature set in the transient attribute `#feature-set`.
    public boolean recordsFeatureSetOfEachHost() {
        return !release.below(V2_1_5);
    }

    /// Whether a migration has its own history entry. Older releases record it as the last operation, where the next probe
    /// replaces it.
    public boolean recordsMigrationsSeparately() {
        return !release.below(V2_1_5);
    }

    /// Whether the DC calls an election after `cibadmin` has patched the `nodes` section.
    public boolean electsAfterPatchOfNodes() {
        return !release.below(V2_1_7);
    }

    /// Whether parameter digests use the XML escaping of releases up to 2.1.7.
    public boolean hashesOldEscapes() {
        return release.below(V2_1_8);
    }

    /// Whether a clone without `globally-unique` is unique if its `clone-node-max` is above 1.
    public boolean infersUniqueClones() {
        return !release.below(V3);
    }

    /// Whether it supports the classes `nagios` and `upstart`, and bundles of `rkt`.
    public boolean runsLegacyResources() {
        return release.below(V3);
    }

    /// Whether the release supports the meta-attribute `restart-type`.
    public boolean obeysRestartType() {
        return release.below(V3);
    }

    /// Returns the default of the cluster option `concurrent-fencing`.
    public boolean fencesConcurrentlyByDefault() {
        return concurrentFencingBuiltIn || !release.below(V3);
    }

    /// Returns the default of the cluster option `fence-remote-without-quorum`. Releases without it act as if it were true.
    public boolean fencesRemoteWithoutQuorumByDefault() {
        return release.below(V3_0_1);
    }

    /// Whether its daemons send long messages in parts, instead of compressing them.
    public boolean sendsMessagesInParts() {
        return !release.below(V3_0_1);
    }
}
