package io.systole.control.cluster.access;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.model.LenientParser;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Derives the [UserRole] of a user from Pacemaker's access control lists (ACLs).
///
/// The command line, the API and the web UI show a cluster as a whole. So a user is refused if the ACLs hide a part of it, for
/// example passwords. A user who may change only a part can change nothing, because each change raises the version of the whole
/// CIB.
public final class AccessRights {
    private static final Set<String> WHOLE_CIB_XPATHS = Set.of("/cib", "//cib", "/*");

    /// The users to whom Pacemaker does not apply ACLs.
    private static final Set<String> SUPERUSERS = Set.of("root", "hacluster");

    private AccessRights() {}

    public static boolean isSuperuser(String user) {
        return SUPERUSERS.contains(user);
    }

    /// Returns whether ACLs are enabled and apply to this user.
    static boolean restrict(Element document, String user) {
        return !isSuperuser(user)
                && CibValues.option(document, "enable-acl")
                        .filter(LenientParser::isTrue)
                        .isPresent();
    }

    /// @param document the whole CIB, or the part that Pacemaker shows to this user
    /// @param groups the user's groups
    public static UserRole of(Element document, String user, Set<String> groups) {
        if (isSuperuser(user)) return UserRole.OPERATOR;
        // Every CIB has this section, unless the ACLs hide it.
        if (document.child("configuration").flatMap(it -> it.child("crm_config")).isEmpty())
            return UserRole.EXCLUDED;
        if (!restrict(document, user)) return UserRole.OPERATOR;
        List<Element> permissions = permissions(document, user, groups);
        boolean seesAll =
                permissions.stream().noneMatch(it -> hasKind(it, "deny"))
                        && permissions.stream().anyMatch(AccessRights::coversWholeCib);
        if (!seesAll) return UserRole.EXCLUDED;
        boolean mayChangeAll =
                permissions.stream().anyMatch(it -> hasKind(it, "write") && coversWholeCib(it));
        return mayChangeAll ? UserRole.OPERATOR : UserRole.VIEWER;
    }

    private static boolean hasKind(Element permission, String kind) {
        return permission.attribute("kind", "").equals(kind);
    }

    private static boolean coversWholeCib(Element permission) {
        return WHOLE_CIB_XPATHS.contains(permission.attribute("xpath", "").strip())
                || (permission.attribute("object-type", "").equals("cib")
                        && permission.attribute("attribute").isEmpty());
    }

    /// Returns the permissions of all roles that the user or one of the groups has.
    private static List<Element> permissions(Element document, String user, Set<String> groups) {
        List<Element> entries =
                document.child("configuration")
                        .flatMap(configuration -> configuration.child("acls"))
                        .map(Element::children)
                        .orElse(List.of());
        Set<String> roles =
                entries.stream()
                        .filter(list ->
                                (list.is("acl_target") && name(list).equals(user))
                                        || (list.is("acl_group") && groups.contains(name(list))))
                        .flatMap(list -> list.children("role"))
                        .map(Element::id)
                        .collect(Collectors.toSet());
        return entries.stream()
                .filter(list -> list.is("acl_role") && roles.contains(list.id()))
                .flatMap(role -> role.children("acl_permission"))
                .toList();
    }

    private static String name(Element list) {
        return list.attribute("name", list.id());
    }
}
