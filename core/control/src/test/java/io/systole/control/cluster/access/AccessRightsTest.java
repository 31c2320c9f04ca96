package io.systole.control.cluster.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import java.io.StringReader;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessRightsTest {
    private static Element document(String enabled) {
        var text =
                """
                <cib><configuration>
                <crm_config><cluster_property_set><nvpair name='enable-acl' value='%s'/></cluster_property_set></crm_config>
                <acls>
                <acl_target id='anna'><role id='all'/></acl_target>
                <acl_target id='ben'><role id='see'/></acl_target>
                <acl_target id='carl'><role id='see'/><role id='configure'/></acl_target>
                <acl_target id='dora'><role id='all'/><role id='no-secrets'/></acl_target>
                <acl_target id='emil'><role id='configure'/></acl_target>
                <acl_target id='gina'><role id='by-type'/></acl_target>
                  <acl_role id='by-type'><acl_permission kind='write' object-type='cib'/></acl_role>
                  <acl_group id='staff'><role id='see'/></acl_group>
                <acl_role id='all'><acl_permission kind='write' xpath='/cib'/></acl_role>
                <acl_role id='see'><acl_permission kind='read' xpath='/cib'/></acl_role>
                <acl_role id='configure'><acl_permission kind='write' xpath='//configuration'/></acl_role>
                <acl_role id='no-secrets'><acl_permission kind='deny' xpath="//nvpair[@name='password']"/></acl_role>
                </acls></configuration></cib>
                """
                        .formatted(enabled);
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                .root();
    }

    @ParameterizedTest
    @CsvSource({
        "anna, OPERATOR",
        "ben, VIEWER",
        "carl, VIEWER",
        "dora, EXCLUDED",
        "emil, EXCLUDED",
        "fred, VIEWER",
        "gina, OPERATOR",
        "hugo, EXCLUDED"
    })
    void whoMaySeeAllIsLetInAndWhoMayChangeAllMayChange(String user, UserRole role) {
        Set<String> groups = user.equals("fred") ? Set.of("haclient", "staff") : Set.of("haclient");
        assertEquals(role, AccessRights.of(document("true"), user, groups), user);
    }

    @Test
    void theListsHoldOnlyWhereTheyAreSwitchedOn() {
        assertTrue(AccessRights.restrict(document("true"), "anna"));
        assertFalse(AccessRights.restrict(document("true"), "hacluster"));
        assertFalse(AccessRights.restrict(document("true"), "root"));
        assertFalse(AccessRights.restrict(document("false"), "anna"));
    }

    @Test
    void whoCannotSeeWhetherTheListsHoldIsExcluded() {
        Element shown =
                Element.of("cib")
                        .adding(Element.of("configuration").adding(Element.of("resources")));
        assertEquals(UserRole.EXCLUDED, AccessRights.of(shown, "anna", Set.of("haclient")));
    }
}
