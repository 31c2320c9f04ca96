package io.systole.control;

import io.systole.cib.Cib;
import io.systole.cib.config.NameValueBlock;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The primitives in a configuration, by the ids that executors know. Fence devices are left out.
///
/// @param machines   the VMs among `single`; if there are none, all of `single`
/// @param single     primitives of which one copy runs
/// @param cloned     primitives of which several copies run
/// @param promotable those of `cloned` that can be promoted
public record ConfiguredResources(
        List<String> machines,
        Set<String> single,
        Set<String> cloned,
        Set<String> promotable,
        boolean hasFenceDevice) {

    public static ConfiguredResources of(Element document) {
        return of(CibReader.understand(document));
    }

    public static ConfiguredResources of(Cib cib) {
        var configuration = cib.configuration();
        var collector = new Collector(configuration.resourceDefaults());
        for (ResourceDefinition resource : configuration.resources())
            collector.visit(resource, List.of());
        return new ConfiguredResources(
                List.copyOf(collector.machines.isEmpty() ? collector.single : collector.machines),
                collector.single,
                collector.cloned,
                collector.promotable,
                collector.hasFenceDevice);
    }

    /// All primitives.
    public List<String> all() {
        var all = new ArrayList<>(single);
        all.addAll(cloned);
        return all;
    }

    private static final class Collector {
        private final List<NameValueBlock> defaults;
        private final List<String> machines = new ArrayList<>();
        private final Set<String> single = new LinkedHashSet<>();
        private final Set<String> cloned = new LinkedHashSet<>();
        private final Set<String> promotable = new LinkedHashSet<>();
        private boolean hasFenceDevice;

        Collector(List<NameValueBlock> defaults) {
            this.defaults = defaults;
        }

        void visit(ResourceDefinition resource, List<NameValueBlock> inherited) {
            switch (resource) {
                case PrimitiveDefinition primitive -> visit(primitive, inherited);
                case GroupDefinition group ->
                        group.members().forEach(member -> visit(member, group.metaAttributes()));
                case CloneDefinition clone -> visitClone(clone);
                case BundleDefinition bundle -> bundle.primitive().ifPresent(this::visitCopies);
            }
        }

        private void visitClone(CloneDefinition clone) {
            boolean isPromotable =
                    clone.legacyMaster()
                            || value("promotable", clone.metaAttributes())
                                    .filter(LenientParser::isTrue)
                                    .isPresent();
            var before = new LinkedHashSet<>(cloned);
            visitCopies(clone.child());
            if (isPromotable)
                cloned.stream().filter(id -> !before.contains(id)).forEach(promotable::add);
        }

        private void visitCopies(ResourceDefinition child) {
            switch (child) {
                case PrimitiveDefinition primitive -> cloned.add(primitive.id());
                case GroupDefinition group -> group.members().forEach(this::visitCopies);
                case CloneDefinition _, BundleDefinition _ -> {}
            }
        }

        private void visit(PrimitiveDefinition primitive, List<NameValueBlock> inherited) {
            if (primitive.agent().isFenceDevice()) {
                hasFenceDevice = true;
                return;
            }
            single.add(primitive.id());
            boolean migratable =
                    value("allow-migrate", primitive.metaAttributes(), inherited, defaults)
                            .filter(LenientParser::isTrue)
                            .isPresent();
            if (primitive.agent().isVm(migratable)) machines.add(primitive.id());
        }

        @SafeVarargs
        private static Optional<String> value(String name, List<NameValueBlock>... sources) {
            for (List<NameValueBlock> source : sources) {
                for (NameValueBlock block : source) {
                    for (var pair : block.pairs())
                        if (pair.name().equals(name)) return Optional.of(pair.value());
                }
            }
            return Optional.empty();
        }
    }
}
