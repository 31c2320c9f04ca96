package io.systole.scheduler;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.parameters;
import static io.systole.clusters.SmallCluster.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.cib.xml.CibReader;
import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.PacemakerVersion;
import io.systole.model.Policy;
import io.systole.transition.Step;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where Pacemaker's releases differ, that of the cluster counts. Digests and options of rkt are as 2.1.5 wrote them.
class PacemakerVersionsTest {
    private static SmallCluster under(String version, String... nodes) {
        return new SmallCluster(nodes)
                .option("dc-version", version + "-a3f44794f94")
                .option("enable-startup-probes", "false");
    }

    private static List<String> plan(SmallCluster cluster) {
        return Steps.inRounds(Stages.schedule(cluster, Policy.PACEMAKER));
    }

    private static Schedule withOldSchema(SmallCluster cluster) {
        return schedule(
                CibReader.fromTree(cluster.cib().root().with("validate-with", "pacemaker-3.9")));
    }

    private static Schedule schedule(Cib cib) {
        return Scheduler.schedule(cib, SmallCluster.NOW, Policy.PACEMAKER);
    }

    @ParameterizedTest
    @CsvSource({
        "it&apos;s, 4e9bbf1c872f78a4ddd6a0f9c00a7766",
        "it&apos;s, c1b4c5023554bec42ca6ffd39399bcef",
        "a&#9;b&#10;c&#13;d, 91e460ada4a12d99fd95b4548d281db5",
        "a&#127;b, 5df15832f8aa55a3ea69aece7accbc99",
        "&apos;ä&apos;, 85a5eeae775afbbd7971fa2640a5cb7a",
        "ä&gt;xxxxxxxxxxx&#127;xx&apos;xxxxxxxxxxxx, 2c105537e1a04463b517951143754239"
    })
    void aDigestByEitherRuleRestartsNothing(String value, String digest) {
        var plain =
                op("start")
                        .with("op-digest", digest)
                        .with("op-restart-digest", digest)
                        .with("op-force-restart", " fake ");
        var masked =
                op("start")
                        .with("op-digest", "other")
                        .with("op-secure-digest", digest)
                        .with("op-secure-params", " passwd ");
        for (String version : List.of("2.1.5", "3.0.0"))
            for (var start : List.of(plain, masked)) {
                assertEquals(List.of(), plan(started(version, value, start)));
                assertEquals(
                        2, plan(started(version, value + "!", start)).size(), "a change restarts");
            }
    }

    private static SmallCluster started(String version, String value, PastOperation start) {
        return under(version, "a")
                .resource(primitive("web", parameters("web", "fake", value)))
                .history("a", "web", start);
    }

    @ParameterizedTest
    @CsvSource({"2.1.9, 1", "3.0.0, 2"})
    void severalInstancesOnANodeMakeACloneUniqueFromVersion3(String version, int starts) {
        var cluster =
                under(version, "a")
                        .resource(
                                cloneOf("c", dummy("d"), "clone-max", "2", "clone-node-max", "2"));
        assertEquals(starts, plan(cluster).getFirst().split("\\+", -1).length);
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, true", "3.0.0, true", "3.0.2, false", "4.0.0, false"})
    void newNamesOfOptionsCountOnlyWhereTheyAreKnown(String version, boolean fences) {
        var cluster =
                under(version, "a", "b")
                        .withFencing()
                        .option("fencing-enabled", "false")
                        .state("b", SmallCluster.LOST);
        assertEquals(
                fences,
                Stages.schedule(cluster, Policy.PACEMAKER).graph().steps().stream()
                        .anyMatch(Step::isFencing));
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, nagios, 1", "2.1.5, upstart, 1", "3.0.0, nagios, 0", "3.0.0, upstart, 0"})
    void oldClassesRunUntilVersion3(String version, String standard, int starts) {
        var cluster =
                under(version, "a")
                        .resource("<primitive id='r' class='%s' type='t'/>".formatted(standard));
        assertEquals(starts, Steps.inRounds(withOldSchema(cluster)).size());
    }

    @Test
    void bundlesOfRktRunUntilVersion3() {
        String bundle =
                """
                <bundle id='b'><rkt image='i' network='host' options='--x'/>
                <network ip-range-start='10.0.0.1'><port-mapping id='p' port='80' internal-port='81'/></network>
                <storage><storage-mapping id='m' source-dir='/a' target-dir='/b' options='ro'/></storage></bundle>
                """;
        var start =
                Steps.named(
                        withOldSchema(under("2.1.5", "a").resource(bundle)),
                        "b-rkt-0_start_0 on a");
        assertEquals(
                " --hostname=b-0 --environment=PCMK_stderr=1 --net=host --environment=PCMK_remote_port=3121"
                        + " --volume vol0,kind=host,source=/a,ro --mount volume=vol0,target=/b"
                        + " --port=81:10.0.0.1:80 --x  --hosts-entry=10.0.0.1=b-0",
                start.attributes().get("run_opts"));
        assertEquals(
                List.of(), Steps.inRounds(withOldSchema(under("3.0.0", "a").resource(bundle))));
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, true", "3.0.0, false"})
    void restartTypeIsObeyedUntilVersion3(String version, boolean restarts) {
        var cluster =
                under(version, "a")
                        .resource(dummy("db"))
                        .resource(dummy("web", "restart-type", "restart"))
                        .running("web", "a")
                        .constraint("<rsc_order id='o' first='db' then='web' kind='Optional'/>");
        assertEquals(
                restarts, Steps.inRounds(withOldSchema(cluster)).toString().contains("web_stop"));
    }

    @ParameterizedTest
    @CsvSource({"2.1.5, nagios, 2", "2.1.5, default-concurrent-fencing, 1", "3.0.0, lsb, 1"})
    void hostsAreFencedTogetherWhereTheInstalledPacemakerDoesSo(
            String version, String feature, int rounds) {
        var installed =
                PacemakerVersion.ofFeatures(
                        "Pacemaker %s (Build: a3f)\n Supporting v3.16.1: %s"
                                .formatted(version, feature));
        var cluster =
                under("2.1.2", "a", "b", "c")
                        .withFencing()
                        .state("b", SmallCluster.LOST)
                        .state("c", SmallCluster.LOST);
        var plan =
                Steps.inRounds(
                        schedule(
                                CibReader.fromTree(cluster.cib().root(), installed.orElseThrow())));
        assertEquals(
                rounds, plan.stream().filter(it -> it.contains("reboot")).count(), plan.toString());
    }
}
