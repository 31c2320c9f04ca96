package io.systole.cib.config;

import io.systole.cib.document.Attributed;
import io.systole.model.AgentName;
import io.systole.model.LenientParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A primitive, group, clone or bundle as configured in the CIB, with its template merged in and its references resolved.
///
/// `attributes` are all XML attributes of the element. With a template they are those of the template, except
/// for the id.
public sealed interface ResourceDefinition extends Attributed {
    @Override
    Map<String, String> attributes();

    /// Returns the `meta_attributes` blocks. Their rules are not evaluated yet.
    List<NameValueBlock> metaAttributes();

    /// Returns the `instance_attributes` blocks, which hold the agent's parameters.
    List<NameValueBlock> instanceAttributes();

    /// Returns the `utilization` blocks, which hold the capacity that the resource needs.
    List<NameValueBlock> utilization();

    default String id() {
        return attribute("id", "");
    }

    /// @param template   the id of its template, if it has one
    /// @param operations the `op` elements in document order: its own, then those of the template that it does
    ///                   not override
    record PrimitiveDefinition(
            Map<String, String> attributes,
            List<NameValueBlock> metaAttributes,
            List<NameValueBlock> instanceAttributes,
            List<NameValueBlock> utilization,
            List<OperationDefinition> operations,
            Optional<String> template)
            implements ResourceDefinition {

        public AgentName agent() {
            return Attributed.agentOf(this);
        }

        /// Whether the resource sets this utilization attribute of the node on which it runs. The agent `NodeUtilization`
        /// does so for three attributes, unless a parameter such as `utilization_cpu=false` turns that off.
        public boolean writesCapacity(String name) {
            return agent().type().equals("NodeUtilization")
                    && List.of("cpu", "host_memory", "hv_memory").contains(name)
                    && instanceAttributes.stream()
                            .flatMap(block -> block.pairs().stream())
                            .noneMatch(it ->
                                    it.name().equals("utilization_" + name)
                                            && !LenientParser.isTrue(it.value()));
        }
    }

    record GroupDefinition(
            Map<String, String> attributes,
            List<NameValueBlock> metaAttributes,
            List<NameValueBlock> instanceAttributes,
            List<NameValueBlock> utilization,
            List<PrimitiveDefinition> members)
            implements ResourceDefinition {}

    /// @param legacyMaster whether it was written as `master`, which means promotable
    /// @param child        the primitive or group that is cloned
    record CloneDefinition(
            Map<String, String> attributes,
            List<NameValueBlock> metaAttributes,
            List<NameValueBlock> instanceAttributes,
            List<NameValueBlock> utilization,
            boolean legacyMaster,
            ResourceDefinition child)
            implements ResourceDefinition {
        /// Limits `clone-max`, because every instance takes memory and time in each decision. A typing error could otherwise
        /// create two billion instances.
        public static final int MAX_INSTANCES = 2_000;
    }

    /// @param engine    one of [#ENGINES]
    /// @param container attributes of the engine's element, such as `<podman>`
    /// @param network   attributes of `network`, if there is one
    /// @param ports     attributes of each `port-mapping`
    /// @param mounts    attributes of each `storage-mapping`
    record BundleDefinition(
            Map<String, String> attributes,
            List<NameValueBlock> metaAttributes,
            List<NameValueBlock> instanceAttributes,
            List<NameValueBlock> utilization,
            String engine,
            Map<String, String> container,
            Optional<Map<String, String>> network,
            List<Map<String, String>> ports,
            List<Map<String, String>> mounts,
            Optional<PrimitiveDefinition> primitive)
            implements ResourceDefinition {
        /// Limits `replicas`. Lower than [CloneDefinition#MAX_INSTANCES], because every replica may also be a node.
        public static final int MAX_REPLICAS = 100;

        public static final List<String> ENGINES = List.of("docker", "podman", "rkt");
    }
}
