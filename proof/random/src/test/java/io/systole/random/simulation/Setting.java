package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.random.Documents;
import io.systole.random.simulation.Event.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Where a [Search] begins: `db`, `app` after it, and the independent `web` run on n1, all on cloned storage, and the operator
/// wants them or one of them to leave.
///
/// @param victim the VM that the faults strike
record Setting(int hosts, Request request, Variant variant, String victim, Facts facts) {
    static final List<String> MACHINES = List.of("db", "app", "web");

    enum Request {
        DRAIN,
        SHUTDOWN,
        MIGRATE
    }

    enum Variant {
        PLAIN,
        P2P,
        POST_COPY,
        NO_PROBES,
        NO_DISCOVERY,
        ON_FAIL_BLOCK,
        /// The DC is the last host instead of the source.
        OTHER_DC,
        /// The victim's XML is missing on n2.
        NO_XML,
        /// The same, and the operator forces it there.
        NO_XML_FORCED,
        /// Migrations take ten minutes, and `systoled` supervises them. `db` has a check, and `app` runs on the last host.
        SUPERVISED,
        /// The VMs prefer n2 to n3, but each migration of the victim to n2 fails.
        INCOMPATIBLE
    }

    /// What the hosts report to the scheduler.
    enum Facts {
        ON_TIME,
        LATE,
        /// A `systoled` may freeze, which counts as a fault.
        STALE,
        MISSING
    }

    boolean lacksXml() {
        return variant == Variant.NO_XML || variant == Variant.NO_XML_FORCED;
    }

    /// What follows the start of the cluster.
    List<Event> events() {
        var asked =
                switch (request) {
                    case DRAIN -> Event.of(Kind.DRAIN, "n1");
                    case SHUTDOWN -> Event.of(Kind.SHUT_DOWN, "n1");
                    case MIGRATE ->
                            Event.of(Kind.MIGRATE, victim, home(victim).equals("n2") ? "n1" : "n2");
                };
        var events = new ArrayList<Event>();
        if (facts != Facts.MISSING)
            events.add(Event.of(Kind.REPORT_FACTS, facts == Facts.LATE ? 25_000 : 0));
        if (lacksXml()) events.add(Event.of(Kind.REMOVE_XML, victim, "n2"));
        if (lacksXml() && facts != Facts.MISSING) events.add(Event.of(Kind.WAIT, 1000));
        if (variant == Variant.NO_XML_FORCED) events.add(Event.of(Kind.FORCE, victim));
        if (variant == Variant.SUPERVISED)
            events.addAll(
                    List.of(
                            Event.of(Kind.SUPERVISE),
                            Event.of(Kind.CHECK, "db", "packaged"),
                            Event.of(Kind.BREAK_SERVICE, "db"),
                            Event.of(Kind.WAIT, 60_000)));
        if (variant == Variant.INCOMPATIBLE) events.add(Event.of(Kind.INCOMPATIBLE, victim, "n2"));
        events.add(asked);
        return events;
    }

    Element configuration() {
        String text =
                """
                <cib validate-with="pacemaker-3.9" crm_feature_set="3.19.0"><configuration>
                  <crm_config><cluster_property_set id="options">
                    <nvpair id="probes" name="enable-startup-probes" value="%s"/>
                  </cluster_property_set></crm_config>
                  <nodes>%s</nodes>
                  <resources>
                    <primitive id="fence" class="stonith" type="fence_xvm"/>
                    <clone id="storage">
                      <meta_attributes id="storage-meta">
                        <nvpair id="storage-interleave" name="interleave" value="true"/>
                      </meta_attributes>
                      <primitive id="disks" class="ocf" provider="heartbeat" type="Filesystem"/>
                    </clone>
                    %s
                  </resources>
                  <constraints>
                    <rsc_order id="db-then-app" first="db" then="app"/>
                    %s
                  </constraints>
                  <rsc_defaults><meta_attributes id="defaults">
                    <nvpair id="stickiness" name="resource-stickiness" value="100"/>
                  </meta_attributes></rsc_defaults>
                </configuration></cib>
                """
                        .formatted(
                                variant != Variant.NO_PROBES,
                                IntStream.rangeClosed(1, hosts)
                                        .map(n -> variant == Variant.OTHER_DC ? hosts + 1 - n : n)
                                        .mapToObj(n -> "<node id='%d' uname='n%<d'/>".formatted(n))
                                        .collect(Collectors.joining()),
                                MACHINES.stream().map(this::machine).collect(Collectors.joining()),
                                MACHINES.stream()
                                        .map(this::constraints)
                                        .collect(Collectors.joining()));
        return Documents.read(text).orElseThrow().root();
    }

    private String machine(String name) {
        String options =
                switch (variant) {
                    case P2P -> "--p2p";
                    case POST_COPY -> "--postcopy --postcopy-after-precopy";
                    case PLAIN,
                            NO_PROBES,
                            NO_DISCOVERY,
                            ON_FAIL_BLOCK,
                            OTHER_DC,
                            NO_XML,
                            NO_XML_FORCED,
                            SUPERVISED,
                            INCOMPATIBLE ->
                            "--persistent";
                };
        return """
        <primitive id="%s" class="ocf" provider="heartbeat" type="VirtualDomain">
          <instance_attributes id="%<s-parameters">
            <nvpair id="%<s-options" name="migrate_options" value="%s"/>
          </instance_attributes>
          <meta_attributes id="%1$s-meta">
            <nvpair id="%1$s-migrate" name="allow-migrate" value="true"/>
          </meta_attributes>
          <operations>
            <op id="%1$s-monitor" name="monitor" interval="10s"/>
            <op id="%1$s-to" name="migrate_to" interval="0" on-fail="%3$s"/>
            <op id="%1$s-from" name="migrate_from" interval="0" on-fail="%3$s"/>
          </operations>
        </primitive>
        """
                .formatted(name, options, variant == Variant.ON_FAIL_BLOCK ? "block" : "restart");
    }

    private String constraints(String name) {
        return """
        <rsc_order id="%1$s-after-storage" first="storage" then="%1$s"/>
        <rsc_colocation id="%1$s-with-storage" rsc="%1$s" with-rsc="storage" score="INFINITY"/>
        <rsc_location id="%1$s-home" rsc="%1$s" node="%3$s" score="50" resource-discovery="%2$s"/>
        """
                        .formatted(
                                name,
                                variant == Variant.NO_DISCOVERY ? "never" : "always",
                                home(name))
                + (variant == Variant.INCOMPATIBLE
                        ? "<rsc_location id='%s-second' rsc='%<s' node='n2' score='10'/>"
                                .formatted(name)
                        : "");
    }

    private String home(String name) {
        return variant == Variant.SUPERVISED && name.equals("app") ? "n" + hosts : "n1";
    }

    @Override
    public String toString() {
        return "%d-hosts-%s-%s-%s-facts-%s"
                .formatted(
                        hosts, Event.word(request), Event.word(variant), victim, Event.word(facts));
    }
}
