package io.systole.scheduler.facts.inventory;

import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static io.systole.clusters.SmallCluster.meta;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.CloneDefinition;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.model.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InventoryBuilderTest {
    private static SmallCluster with(String resources) {
        return new SmallCluster("xen1", "xen2").resource(resources);
    }

    private static InventoryBuilder expand(SmallCluster cluster) {
        return Inventory.expand(cluster.cib(), SmallCluster.NOW, Policy.PACEMAKER);
    }

    private static Inventory inventory(String resources) {
        return expand(with(resources)).freeze();
    }

    private static Resource resource(Inventory inventory, String id) {
        return inventory
                .resource(id)
                .orElseThrow(() -> new AssertionError("no " + id + " in " + inventory.all()));
    }

    private static List<String> ids(List<? extends Resource> resources) {
        return resources.stream().map(Resource::id).toList();
    }

    @Test
    void resourcesAreSortedByPriorityThenByConfiguration() {
        var inventory = inventory(dummy("a") + dummy("b", "priority", "5") + dummy("c"));
        assertEquals(List.of("b", "a", "c"), ids(inventory.topLevel()));
    }

    @Test
    void membersOverrideTheirGroupAndGroupsOverrideDefaults() {
        String group =
                "<group id='g'>"
                        + meta("g", "resource-stickiness", "7", "priority", "3")
                        + dummy("a", "priority", "4")
                        + "</group>";
        String defaults = meta("defaults", "resource-stickiness", "9");
        var inventory =
                expand(with(group).section("<rsc_defaults>" + defaults + "</rsc_defaults>"))
                        .freeze();
        assertEquals(7, resource(inventory, "a").options().stickiness());
        assertEquals(4, resource(inventory, "a").priority());
    }

    @Test
    void cloneInstancesHaveAStickinessOfOne() {
        var inventory = inventory(cloneOf("c", dummy("a")));
        assertEquals(0, resource(inventory, "c").options().stickiness());
        assertEquals(1, resource(inventory, "a:1").options().stickiness());
    }

    @Test
    void aCloneHasAnInstanceForEveryNode() {
        var inventory = inventory(cloneOf("c", dummy("a")));
        assertEquals(List.of("a:0", "a:1"), ids(resource(inventory, "c").children()));
        assertFalse(resource(inventory, "a:0").isUnique());
        assertEquals(resource(inventory, "c"), resource(inventory, "a:0").uniqueOwner());
    }

    @Test
    void aCloneWithoutInstancesStillHasOneForHistory() {
        var inventory = inventory(cloneOf("c", dummy("a"), "clone-max", "0"));
        assertTrue(resource(inventory, "a:0").isRemoved());
    }

    @Test
    void anAgentWithoutUniqueInstancesGetsAnAnonymousClone() {
        var inventory =
                inventory(
                        "<clone id='c'>"
                                + meta("c", "globally-unique", "true", "clone-max", "9")
                                + "<primitive id='a' class='lsb' type='web'/></clone>");
        var clone = (Clone) resource(inventory, "c");
        assertFalse(clone.isUnique());
        assertEquals(2, clone.copies().max());
        assertFalse(resource(inventory, "a:0").isUnique());
    }

    @Test
    void ifAMemberMakesTheCloneAnonymousOtherMembersOfTheLastInstanceStayUnique() {
        var inventoryBuilder =
                expand(
                        with(
                                "<clone id='c'>"
                                        + meta("c", "globally-unique", "true")
                                        + "<group id='g'>"
                                        + dummy("a")
                                        + "<primitive id='b' class='lsb' type='b'/></group></clone>"));
        assertEquals(List.of("g:1", "a:1"), unique(inventoryBuilder));

        inventoryBuilder.addInstance((Clone) inventoryBuilder.resource("c").orElseThrow());
        assertEquals(List.of("g:2", "a:2"), unique(inventoryBuilder));
    }

    private static List<String> unique(InventoryBuilder inventoryBuilder) {
        return ids(inventoryBuilder.all().stream().filter(Resource::isUnique).toList());
    }

    @Test
    void aBundleHasNoMoreReplicasThanInstances() {
        var inventory =
                inventory(
                        "<bundle id='b'><podman image='i' replicas='6' replicas-per-host='3'/>"
                                + "<network ip-range-start='10.0.0.1'/>"
                                + "<primitive id='a' class='lsb' type='web'/></bundle>");
        assertEquals(2, ((Bundle) resource(inventory, "b")).replicas().size());
    }

    @Test
    void theNumberOfCloneInstancesIsLimited() {
        var inventory = inventory(cloneOf("c", dummy("a"), "clone-max", "99999999999"));
        assertEquals(
                CloneDefinition.MAX_INSTANCES, ((Clone) resource(inventory, "c")).copies().max());
    }

    @Test
    void theNumberOfBundleReplicasIsLimited() {
        var inventory =
                inventory("<bundle id='b'><podman image='i' replicas='99999999999'/></bundle>");
        assertEquals(
                BundleDefinition.MAX_REPLICAS,
                ((Bundle) resource(inventory, "b")).replicas().size());
    }

    @Test
    void membersOfAClonedGroupHaveTheNumberOfTheirGroup() {
        var inventory = inventory(cloneOf("c", group("g", dummy("a"), dummy("b"))));
        assertEquals(List.of("g:0", "g:1"), ids(resource(inventory, "c").children()));
        assertEquals(List.of("a:1", "b:1"), ids(resource(inventory, "g:1").children()));
        assertEquals("b", resource(inventory, "b:1").baseId());
    }

    @Test
    void onlyPromotableClonesCanHaveTheTargetRoleUnpromoted() {
        var inventory =
                inventory(
                        dummy("plain", "target-role", "Unpromoted")
                                + cloneOf(
                                        "c",
                                        dummy("a"),
                                        "promotable",
                                        "true",
                                        "target-role",
                                        "Slave"));
        assertEquals(Role.UNKNOWN, resource(inventory, "plain").options().targetRole());
        assertEquals(Role.UNPROMOTED, resource(inventory, "a:0").options().targetRole());
    }

    @Test
    void maintenanceModeOfTheClusterOverridesIsManaged() {
        var inventory =
                expand(with(dummy("a", "is-managed", "true")).option("maintenance-mode", "true"))
                        .freeze();
        assertTrue(resource(inventory, "a").options().unmanaged());
        assertTrue(resource(inventory, "a").options().maintenance());
    }

    @Test
    void aGuestResourceImpliesItsNodeAndConnection() {
        var inventory = inventory(dummy("vm", "remote-node", "guest", "remote-addr", "10.0.0.9"));
        var connection = (Primitive) resource(inventory, "guest");
        var guest = inventory.node("guest").orElseThrow();
        assertEquals(Node.Kind.GUEST, guest.kind());
        assertEquals("container", guest.attribute("#kind").orElseThrow());
        assertEquals(Optional.of(connection), guest.connection());
        assertEquals("vm", guest.launcher().orElseThrow().id());
        assertEquals("10.0.0.9", inventory.parameters(connection, Optional.empty()).get("addr"));
        assertFalse(connection.isMigratable());
    }

    @Test
    void aRemoteNodeIsReachedThroughItsConnection() {
        var inventory =
                inventory("<primitive id='r' class='ocf' provider='pacemaker' type='remote'/>");
        assertEquals(Node.Kind.REMOTE, inventory.node("r").orElseThrow().kind());
        assertTrue(((Primitive) resource(inventory, "r")).isMigratable());
        assertEquals(Requires.QUORUM, resource(inventory, "r").options().requires());
    }

    @Test
    void nodesAreSortedInNaturalOrder() {
        var inventory = expand(new SmallCluster("node10", "node9", "Node1")).freeze();
        assertEquals("[Node1, node9, node10]", inventory.nodes().toString());
        assertEquals(1, inventory.nodes().get(1).index());
    }

    @Test
    void aBundleImpliesContainersAddressesConnectionsAndAClone() {
        var inventory =
                inventory(
                        """
                        <bundle id='web'>
                          <podman image='web:1' replicas='2' promoted-max='1'/>
                          <network ip-range-start='10.0.0.254'><port-mapping id='p' port='80'/></network>
                          <storage><storage-mapping id='s' source-dir-root='/srv' target-dir='/data' options='rw'/></storage>
                          %s
                        </bundle>
                        """
                                .formatted(dummy("app")));
        assertEquals(
                List.of(
                        "web-podman-0",
                        "web-ip-10.0.0.254",
                        "web-0",
                        "web-podman-1",
                        "web-ip-10.0.1.1",
                        "web-1",
                        "web-master"),
                ids(resource(inventory, "web").children()));
        var container = resource(inventory, "web-podman-1");
        var parameters = inventory.parameters(container, Optional.empty());
        assertEquals(
                " -h web-1 -e PCMK_stderr=1 -e PCMK_remote_port=3121 -v /srv/web-1:/data:rw"
                        + " -v /etc/pacemaker/authkey:/etc/pacemaker/authkey"
                        + " -v /var/log/pacemaker/bundles/web-1:/var/log -p 10.0.1.1:80:80 -p 10.0.1.1:3121:3121"
                        + "  --add-host=web-0:10.0.0.254 --add-host=web-1:10.0.1.1",
                parameters.get("run_opts"));
        assertEquals("/srv/web-1,/var/log/pacemaker/bundles/web-1", parameters.get("mount_points"));
        assertEquals(Node.Kind.BUNDLE, inventory.node("web-0").orElseThrow().kind());
        assertEquals("10.0.0.254", resource(inventory, "app:0").meta("external-ip").orElseThrow());
        assertTrue(((Bundle) resource(inventory, "web")).isPromotable());
        assertEquals("web-master", resource(inventory, "app:0").top().id());
    }

    @Test
    void anUnreachableBundleIsLeftOut() {
        var inventory =
                inventory("<bundle id='web'><docker image='web:1'/>" + dummy("app") + "</bundle>");
        assertTrue(inventory.topLevel().isEmpty());
    }

    @Test
    void everyResourceIsListedAtItsIndex() {
        var inventory = inventory(cloneOf("c", group("g", dummy("a"))) + dummy("b"));
        for (Resource resource : inventory.all())
            assertEquals(resource, inventory.all().get(resource.index()));
    }
}
