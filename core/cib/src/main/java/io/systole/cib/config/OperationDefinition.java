package io.systole.cib.config;

import io.systole.cib.document.Attributed;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.TaskName;
import java.util.List;
import java.util.Map;

/// An `op` element of a resource in the CIB, which configures one of its operations.
///
/// @param interval {@link Interval#ONCE} if it can't be read
public record OperationDefinition(
        Map<String, String> attributes,
        Interval interval,
        List<NameValueBlock> metaAttributes,
        List<NameValueBlock> instanceAttributes)
        implements Attributed {

    public OperationDefinition {
        metaAttributes = List.copyOf(metaAttributes);
        instanceAttributes = List.copyOf(instanceAttributes);
    }

    public OperationDefinition(
            Map<String, String> attributes,
            List<NameValueBlock> metaAttributes,
            List<NameValueBlock> instanceAttributes) {
        this(attributes, intervalAmong(attributes), metaAttributes, instanceAttributes);
    }

    private static Interval intervalAmong(Map<String, String> attributes) {
        String interval = attributes.get("interval");
        return interval == null ? Interval.ONCE : Interval.parse(interval).orElse(Interval.ONCE);
    }

    public String id() {
        return attribute("id", "");
    }

    public TaskName task() {
        return TaskName.of(attribute("name", ""));
    }

    /// Whether the operation is enabled. Only the attribute of the `op` counts, not a meta-attribute.
    public boolean isEnabled() {
        return attribute("enabled").flatMap(LenientParser::bool).orElse(true);
    }

    public boolean is(TaskName task, Interval every) {
        return interval.equals(every) && task().equals(task);
    }
}
