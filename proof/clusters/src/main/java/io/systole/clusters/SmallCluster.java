package io.systole.clusters;

import static io.systole.clusters.PastOperation.op;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Builds a small cluster for a test. All nodes are online and idle, and fencing is disabled, unless the test says
/// otherwise.
public final class SmallCluster {
    public static final Instant NOW = Instant.parse("2026-01-01T12:34:56Z");

    /// The state of a node that has left the cluster unexpectedly.
    public static final String LOST = "in_ccm='false' crmd='offline' join='down' expected='member'";

    private static final String ONLINE =
            "in_ccm='true' crmd='online' join='member' expected='member'";

    private static final String DUMMY = "class='ocf' provider='pacemaker' type='Dummy'";

    /// What the document says of a node, as XML.
    private static final class NodeText {
        boolean hasHistories = true;
        private final StringBuilder attributes = new StringBuilder();
        private final StringBuilder transientAttributes = new StringBuilder();
        private final StringBuilder capacities = new StringBuilder();
        private final StringBuilder histories = new StringBuilder();
        private String state = ONLINE;
    }

    private final List<String> configuredNodes;
    private final Map<String, NodeText> nodes = new LinkedHashMap<>();
    private final Map<String, String> options = new LinkedHashMap<>();
    private final StringBuilder resources = new StringBuilder();
    private final StringBuilder constraints = new StringBuilder();
    private final StringBuilder sections = new StringBuilder();
    private final StringBuilder tickets = new StringBuilder();
    private boolean quorate = true;
    private String release = "validate-with='pacemaker-3.9'";
    private int constraintCount;

    public SmallCluster(String... nodes) {
        configuredNodes = List.of(nodes);
        for (String node : nodes) this.nodes.put(node, new NodeText());
        option("stonith-enabled", "false");
    }

    // ---- Resources as XML, to be nested or passed to `resource`.

    public static String primitive(String id, String inside) {
        return "<primitive id='%s' %s>%s</primitive>".formatted(id, DUMMY, inside);
    }

    public static String dummy(String id, String... meta) {
        return primitive(id, meta(id, meta));
    }

    public static String vm(String id, String... meta) {
        return "<primitive id='%s' class='ocf' provider='heartbeat' type='VirtualDomain'>%s</primitive>"
                .formatted(id, meta(id, meta));
    }

    public static String needy(String id, String need, int amount, String... meta) {
        String needs = block("utilization", id, need, Integer.toString(amount));
        return primitive(id, meta(id, meta) + needs);
    }

    public static String group(String id, String... members) {
        return "<group id='%s'>%s</group>".formatted(id, String.join("", members));
    }

    public static String cloneOf(String id, String child, String... meta) {
        return "<clone id='%s'>%s%s</clone>".formatted(id, meta(id, meta), child);
    }

    public static String meta(String id, String... namesAndValues) {
        return block("meta_attributes", id, namesAndValues);
    }

    public static String parameters(String id, String... namesAndValues) {
        return block("instance_attributes", id, namesAndValues);
    }

    private static String block(String element, String id, String... namesAndValues) {
        var values = new LinkedHashMap<String, String>();
        for (int i = 0; i < namesAndValues.length; i += 2)
            values.putIfAbsent(namesAndValues[i], namesAndValues[i + 1]);
        return block(element, id, values);
    }

    /// Returns an element of name-value pairs, such as `utilization`, or nothing if there are none.
    public static String block(String element, String id, Map<String, String> values) {
        if (values.isEmpty()) return "";
        var pairs = new StringBuilder();
        values.forEach((name, value) -> pairs.append(pair(id, name, value)));
        return "<%1$s id='%2$s-%1$s'>%3$s</%1$s>".formatted(element, id, pairs);
    }

    private static String pair(String id, String name, String value) {
        return "<nvpair id='%s-%s' name='%s' value='%s'/>"
                .formatted(id, name.replace("#", ""), name, value.replace("'", "&apos;"));
    }

    // ---- The configuration.

    public SmallCluster release(String schema, String featureSet) {
        release = "validate-with='%s' crm_feature_set='%s'".formatted(schema, featureSet);
        return this;
    }

    public SmallCluster option(String name, String value) {
        options.put(name, value);
        return this;
    }

    public SmallCluster resource(String xml) {
        resources.append(xml);
        return this;
    }

    public SmallCluster constraint(String xml) {
        constraints.append(xml);
        return this;
    }

    public SmallCluster prefer(String resource, String node, String score) {
        return constraint(
                "<rsc_location id='location-%d' rsc='%s' node='%s' score='%s'/>"
                        .formatted(++constraintCount, resource, node, score));
    }

    public SmallCluster together(String dependent, String primary, String score, String... more) {
        var extra = new StringBuilder();
        for (int i = 0; i < more.length; i += 2)
            extra.append("%s='%s' ".formatted(more[i], more[i + 1]));
        return constraint(
                "<rsc_colocation id='colocation-%d' rsc='%s' with-rsc='%s' score='%s' %s/>"
                        .formatted(++constraintCount, dependent, primary, score, extra));
    }

    /// Adds another section to the configuration, such as `tags` or `op_defaults`.
    public SmallCluster section(String xml) {
        sections.append(xml);
        return this;
    }

    // ---- The nodes and their status.

    private NodeText of(String node) {
        var text = nodes.get(node);
        if (text == null) throw new IllegalArgumentException("there is no node " + node);
        return text;
    }

    public SmallCluster attribute(String node, String name, String value) {
        of(node).attributes.append(pair(node, name, value));
        return this;
    }

    /// Sets an attribute that is forgotten when the node leaves, as fail counts and promotion scores are.
    public SmallCluster transientAttribute(String node, String name, String value) {
        of(node).transientAttributes.append(pair(node, name, value));
        return this;
    }

    public SmallCluster capacity(String node, String name, int amount) {
        of(node).capacities.append(pair(node, name, Integer.toString(amount)));
        return this;
    }

    /// Adds the node first if it is a remote or guest node.
    ///
    /// @param attributes of its `node_state`; if there are none, the cluster has never seen the node
    public SmallCluster state(String node, String attributes) {
        nodes.computeIfAbsent(node, _ -> new NodeText()).state = attributes;
        return this;
    }

    /// The history is of the agent that the resource has been given before this call, or else of a `Dummy`.
    public SmallCluster history(String node, String resource, PastOperation... operations) {
        return history(node, resource, agentOf(resource), List.of(operations));
    }

    /// @param agent its attributes, as XML
    public SmallCluster history(
            String node, String resource, String agent, List<PastOperation> operations) {
        var histories = of(node).histories;
        histories.append("<lrm_resource id='%s' %s>".formatted(resource, agent));
        for (PastOperation operation : operations) histories.append(operation.xml(resource, node));
        histories.append("</lrm_resource>");
        return this;
    }

    private String agentOf(String resource) {
        var definition =
                Pattern.compile("<primitive id='" + Pattern.quote(resource) + "' ([^/>]*)")
                        .matcher(resources);
        return definition.find() ? definition.group(1) : DUMMY;
    }

    /// Leaves out the node's section `lrm`, as a fencing does.
    public SmallCluster withoutHistories(String node) {
        of(node).hasHistories = false;
        return this;
    }

    public SmallCluster running(String resource, String node) {
        return history(node, resource, op("start").with("op-digest", PastOperation.NO_PARAMETERS));
    }

    /// Enables fencing, with a device that runs on the first node.
    public SmallCluster withFencing() {
        return option("stonith-enabled", "true")
                .resource("<primitive id='fence' class='stonith' type='fence_xvm'/>")
                .running("fence", configuredNodes.getFirst());
    }

    public SmallCluster grantTicket(String id) {
        tickets.append("<ticket_state id='%s' granted='true'/>".formatted(id));
        return this;
    }

    public SmallCluster withoutQuorum() {
        quorate = false;
        return this;
    }

    // ---- What is made of it.

    public Cib cib() {
        return switch (CibReader.read(xml(), "small.xml")) {
            case ReadResult.Read(var cib) -> cib;
            case ReadResult.Refused(var problems) ->
                    throw new IllegalStateException(problems.toString());
        };
    }

    public Element document() {
        return XmlTreeReader.parse(new StringReader(xml()), "small.xml")
                .orElseThrow(problem -> new IllegalStateException(problem.toString()));
    }

    private String xml() {
        var optionTexts = new StringBuilder();
        options.forEach((name, value) -> optionTexts.append(pair("option", name, value)));
        var nodeTexts = new StringBuilder();
        for (int i = 0; i < configuredNodes.size(); i++) {
            String name = configuredNodes.get(i);
            nodeTexts.append(
                    """
                    <node id='%d' uname='%s'>
                      <instance_attributes id='%2$s-attributes'>%s</instance_attributes>
                      <utilization id='%2$s-utilization'>%s</utilization>
                    </node>
                    """
                            .formatted(i + 1, name, of(name).attributes, of(name).capacities));
        }
        var states = new StringBuilder();
        nodes.forEach((name, text) -> {
            if (!text.state.isEmpty()) states.append(stateText(name, text));
        });
        return """
        <cib %s have-quorum='%b' dc-uuid='1' epoch='1' num_updates='0' admin_epoch='0'>
        <configuration>
        <crm_config><cluster_property_set id='options'>%s</cluster_property_set></crm_config>
        <nodes>%s</nodes><resources>%s</resources><constraints>%s</constraints>%s
        </configuration>
        <status>%s<tickets>%s</tickets></status>
        </cib>
        """
                .formatted(
                        release,
                        quorate,
                        optionTexts,
                        nodeTexts,
                        resources,
                        constraints,
                        sections,
                        states,
                        tickets);
    }

    private String stateText(String name, NodeText text) {
        int number = configuredNodes.indexOf(name) + 1;
        return """
        <node_state id='%s' uname='%s' %s>
          <transient_attributes id='%1$s'>
            <instance_attributes id='status-%1$s'>%s</instance_attributes>
          </transient_attributes>
          %s
        </node_state>
        """
                .formatted(
                        number > 0 ? Integer.toString(number) : name,
                        name,
                        text.state,
                        text.transientAttributes,
                        text.hasHistories
                                ? "<lrm id='%s'><lrm_resources>%s</lrm_resources></lrm>"
                                        .formatted(
                                                number > 0 ? Integer.toString(number) : name,
                                                text.histories)
                                : "");
    }
}
