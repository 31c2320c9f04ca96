package io.systole.cib;

import io.systole.cib.config.Configuration;
import io.systole.cib.config.ResourceTree;
import io.systole.cib.document.Attributed;
import io.systole.cib.document.Element;
import io.systole.cib.status.Status;
import io.systole.model.LenientParser;
import io.systole.model.PacemakerVersion;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A parsed CIB (cluster information base): its configuration and status as records, and the tree they were read from (`root`).
public final class Cib implements Attributed {
    /// The end of the year 9999, in seconds since 1970.
    private static final long LAST_SECOND = 253_402_300_799L;

    private final Element root;
    private final Configuration configuration;
    private final Status status;
    private final PacemakerVersion pacemaker;
    private final boolean hasReferences;
    private volatile @Nullable ResourceTree resources;

    public Cib(
            Element root,
            Configuration configuration,
            Status status,
            PacemakerVersion pacemaker,
            boolean hasReferences) {
        this.hasReferences = hasReferences;
        this.root = root;
        this.configuration = configuration;
        this.status = status;
        this.pacemaker = pacemaker;
    }

    public Element root() {
        return root;
    }

    public Configuration configuration() {
        return configuration;
    }

    /// Returns how the resources are nested. The tree is built on first use, because the scheduler does not need it.
    public ResourceTree resources() {
        ResourceTree tree = resources;
        if (tree == null) {
            tree = new ResourceTree(configuration.resources());
            resources = tree;
        }
        return tree;
    }

    public Status status() {
        return status;
    }

    /// Returns the version of Pacemaker for which the CIB is read and planned.
    public PacemakerVersion pacemaker() {
        return pacemaker;
    }

    @Override
    public Map<String, String> attributes() {
        return root.attributes();
    }

    /// Whether an `id-ref` was followed while this CIB was read.
    public boolean hasReferences() {
        return hasReferences;
    }

    public boolean hasQuorum() {
        return isTrue("have-quorum");
    }

    public Optional<String> featureSet() {
        return attribute("crm_feature_set");
    }

    /// Returns the time for which the CIB was saved, if it records one. A number beyond the year 9999 is no time.
    public Optional<Instant> executionDate() {
        return attribute("execution-date")
                .flatMap(text -> {
                    var seconds = LenientParser.integer(text);
                    return seconds.isPresent()
                                    && seconds.getAsLong() >= -LAST_SECOND
                                    && seconds.getAsLong() <= LAST_SECOND
                            ? Optional.of(Instant.ofEpochSecond(seconds.getAsLong()))
                            : Optional.empty();
                });
    }
}
