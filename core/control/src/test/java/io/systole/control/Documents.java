package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;

/// Documents of a settled cluster with two hosts and a resource on each.
public final class Documents {
    private static final String TEXT =
            """
            <cib validate-with="pacemaker-3.9" have-quorum="1"><configuration><crm_config><cluster_property_set id="o">
            <nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
            <nodes><node id="1" uname="xen1"/><node id="2" uname="xen2"/></nodes>
            <resources>
              <primitive id="web" class="ocf" provider="heartbeat" type="VirtualDomain">
                <meta_attributes id="web-meta"><nvpair id="web-live" name="allow-migrate" value="true"/></meta_attributes></primitive>
              <group id="shop"><primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/></group>
            </resources><constraints/>
            <rsc_defaults><meta_attributes id="d"><nvpair id="d1" name="resource-stickiness" value="10"/></meta_attributes></rsc_defaults>
            </configuration>
            <status>%s%s</status></cib>
            """;

    private Documents() {}

    /// web runs on xen1, db on xen2.
    public static Element settled() {
        return parse(
                TEXT.formatted(
                        node(1, active("web") + absent("db")),
                        node(2, absent("web") + active("db"))));
    }

    /// web is migrating from xen1 to xen2.
    public static Element migrating() {
        String departure =
                entry("web", "migrate_to", "migrate_to_0", -1, 193)
                        .replace("/>", " migrate_source=\"xen1\" migrate_target=\"xen2\"/>");
        return parse(
                TEXT.formatted(
                        node(
                                1,
                                history("web", entry("web", "start", "last_0", 1, 0) + departure)
                                        + absent("db")),
                        node(2, absent("web") + active("db"))));
    }

    /// web has left xen1, and xen2 has not taken it over yet.
    public static Element arriving() {
        String ends = " migrate_source=\"xen1\" migrate_target=\"xen2\"/>";
        String departure = entry("web", "migrate_to", "migrate_to_0", 2, 0).replace("/>", ends);
        String arrival =
                entry("web", "migrate_from", "migrate_from_0", -1, 193)
                        .replace("1767599999", "1767600003")
                        .replace("/>", ends);
        return parse(
                TEXT.formatted(
                        node(
                                1,
                                history("web", entry("web", "start", "last_0", 1, 0) + departure)
                                        + absent("db")),
                        node(2, history("web", arrival) + active("db"))));
    }

    /// web has migrated from xen1 to xen2, and its agent clears up on xen1.
    public static Element clearingUp() {
        return stoppingOnXen1(
                entry("web", "migrate_to", "migrate_to_0", 2, 0),
                history("web", entry("web", "migrate_from", "last_0", 3, 0)));
    }

    /// web stops on xen1.
    public static Element stopping() {
        return stoppingOnXen1("", absent("web"));
    }

    /// @param departure its migration to xen2, if it has left
    /// @param onXen2    its history there
    private static Element stoppingOnXen1(String departure, String onXen2) {
        String start = entry("web", "start", "last_failure_0", 1, 0);
        String stop = entry("web", "stop", "last_0", -1, 193);
        return parse(
                TEXT.formatted(
                        node(1, history("web", start + departure + stop) + absent("db")),
                        node(2, onXen2 + active("db"))));
    }

    private static String node(int id, String histories) {
        return "<node_state id=\"%d\" uname=\"xen%d\" in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"><lrm id=\"%d\"><lrm_resources>%s</lrm_resources></lrm></node_state>"
                .formatted(id, id, id, histories);
    }

    private static String active(String resource) {
        return history(resource, entry(resource, "start", "last_0", 1, 0));
    }

    private static String absent(String resource) {
        return history(resource, entry(resource, "monitor", "last_0", 1, 7));
    }

    private static String history(String resource, String entries) {
        String type = resource.equals("web") ? "VirtualDomain" : "pgsql";
        return "<lrm_resource id=\"%s\" class=\"ocf\" provider=\"heartbeat\" type=\"%s\">%s</lrm_resource>"
                .formatted(resource, type, entries);
    }

    private static String entry(String resource, String task, String id, int call, int code) {
        int status = call < 0 ? -1 : 0;
        String key = "1:1:%d:x".formatted(task.equals("monitor") ? 7 : 0);
        return "<lrm_rsc_op id=\"%s_%s\" operation_key=\"%s_%s_0\" operation=\"%s\" transition-key=\"%s\" transition-magic=\"%d:%d;%s\" call-id=\"%d\" rc-code=\"%d\" op-status=\"%d\" interval=\"0\" op-digest=\"f2317cad3d54cec5d7d7aa7d0bf35cf8\" last-rc-change=\"%d\"/>"
                .formatted(
                        resource,
                        id,
                        resource,
                        task,
                        task,
                        key,
                        status,
                        code,
                        key,
                        call,
                        code,
                        status,
                        1767600000 + call);
    }

    private static Element parse(String text) {
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, "a test")).root();
    }
}
