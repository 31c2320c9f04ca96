package io.systole.cib.config;

import java.util.List;

/// The configuration section of a CIB.
///
/// @param properties        `cluster_property_set` blocks
/// @param resources         top-level resources in document order, without those that can't be understood
/// @param templates         the ids of all templates, in document order
/// @param resourceDefaults  `meta_attributes` of `rsc_defaults`
/// @param operationDefaults `meta_attributes` of `op_defaults`
/// @param mentionsUnfencing whether some meta-attribute `requires` or `provides` has the literal value `unfencing`
public record Configuration(
        List<NameValueBlock> properties,
        List<NodeDefinition> nodes,
        List<ResourceDefinition> resources,
        List<String> templates,
        List<ConstraintDefinition> constraints,
        List<Tag> tags,
        List<NameValueBlock> resourceDefaults,
        List<NameValueBlock> operationDefaults,
        boolean mentionsUnfencing) {}
