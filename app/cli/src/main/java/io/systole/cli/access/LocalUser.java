package io.systole.cli.access;

import io.systole.cib.document.Element;
import io.systole.cli.command.Failure;
import io.systole.control.cluster.access.AccessRights;
import io.systole.control.cluster.access.UserRole;
import io.systole.http.client.LocalServer;
import io.systole.pacemaker.tools.HostGroups;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/// Enforces the access rights of the user who runs a command on a host. This is needed because Pacemaker applies its ACLs neither
/// to fencing nor to change notifications.
final class LocalUser {
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(2);

    private final String name = System.getProperty("user.name");
    private final PacemakerTools tools;
    private Instant checked = Instant.MIN;

    LocalUser(PacemakerTools tools) {
        this.tools = tools;
    }

    /// Throws a [Failure] if the user may not see the cluster. A success is cached briefly, so calls are cheap.
    void checkMaySee() {
        if (Instant.now().isBefore(checked.plus(BETWEEN_CHECKS))) return;
        if (role() == UserRole.EXCLUDED) throw excluded();
        checked = Instant.now();
    }

    void checkMayChange() {
        UserRole role = role();
        if (role == UserRole.EXCLUDED) throw excluded();
        if (role == UserRole.VIEWER)
            throw new Failure(
                    Failure.NOT_ALLOWED, UserRole.whyNotChange(name) + " Ask somebody who may.");
    }

    private Failure excluded() {
        return new Failure(Failure.NOT_ALLOWED, UserRole.whyNotSee(name) + " " + UserRole.REMEDY);
    }

    /// Returns the user's role. `systoled` is queried first, because it sees the whole CIB.
    private UserRole role() {
        if (AccessRights.isSuperuser(name)) return UserRole.OPERATOR;
        try {
            return new LocalServer(LocalServer.USUAL_SOCKET).mayChange()
                    ? UserRole.OPERATOR
                    : UserRole.VIEWER;
        } catch (IOException noDaemon) {
            return roleByVisibleAcls();
        }
    }

    /// Derives the role without `systoled`, from the user's groups and the ACLs that the user can see in the CIB.
    private UserRole roleByVisibleAcls() {
        try {
            Set<String> groups = HostGroups.of(name);
            // Pacemaker's tools tell a user outside the group haclient that there is no cluster.
            // If the socket of `systoled` shows that there is one, such a user is refused at once.
            // Otherwise the cluster may really be down, so a failure of the tools comes first.
            if (!groups.contains(HostGroups.OPERATORS) && Files.exists(LocalServer.USUAL_SOCKET))
                throw outsider();
            Element visible = tools.configured();
            if (!groups.contains(HostGroups.OPERATORS)) throw outsider();
            return AccessRights.of(visible, name, groups);
        } catch (ToolException failure) {
            throw LiveAccess.failure(failure);
        } catch (IOException unknown) {
            throw new Failure(
                    Failure.IO,
                    "The groups of %s can't be found out: %s"
                            .formatted(name, unknown.getMessage()));
        }
    }

    private static Failure outsider() {
        return new Failure(
                Failure.NOT_ALLOWED, "Only root and members of the group haclient may do this.");
    }
}
