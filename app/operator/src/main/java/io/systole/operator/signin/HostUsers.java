package io.systole.operator.signin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.control.cluster.access.AccessRights;
import io.systole.control.cluster.access.UserRole;
import io.systole.http.Authenticator;
import io.systole.pacemaker.tools.HostGroups;
import java.io.File;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Authenticates API users against the accounts of this host, as Hawk and pcs do, and derives their role from the cluster's ACLs.
public final class HostUsers implements Authenticator {
    /// The socket of [PasswordCheck].
    private static final Path PASSWORD_CHECK = Path.of("/run/systole-check-password.sock");

    private final Supplier<Element> document;
    private final Consumer<String> log;

    /// @param document supplies the current CIB
    public HostUsers(Supplier<Element> document, Consumer<String> log) {
        this.document = document;
        this.log = log;
    }

    /// Synchronized, because each check starts a program.
    @Override
    public synchronized Optional<UserRole> withPassword(String user, String password) {
        // Control characters would break the line-based request.
        boolean isReadable = (user + password).chars().noneMatch(Character::isISOControl);
        try {
            return isReadable && isRight(user, password) ? rights(user) : Optional.empty();
        } catch (IOException absent) {
            log.accept(
                    "%s can't sign in, as no password can be checked (%s). Is its service there (systemctl enable --now systole-check-password.socket)?"
                            .formatted(user, absent.getMessage()));
            return Optional.empty();
        }
    }

    private static boolean isRight(String user, String password) throws IOException {
        try (var socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.connect(UnixDomainSocketAddress.of(PASSWORD_CHECK));
            ByteBuffer request = UTF_8.encode(user + "\n" + password + "\n");
            while (request.hasRemaining()) socket.write(request);
            var answer = new String(Channels.newInputStream(socket).readAllBytes(), UTF_8);
            return answer.strip().equals(PasswordCheck.YES);
        }
    }

    /// Looks up the user's present groups, because the user's process still has the groups that it was started with.
    @Override
    public Optional<UserRole> roleOf(String user) {
        try {
            return rights(user);
        } catch (IOException unknown) {
            log.accept("The groups of %s can't be found out: %s".formatted(user, unknown));
            return Optional.empty();
        }
    }

    /// Only root can see whose password has changed, but everybody can see when.
    @Override
    public Instant lastPasswordChange() {
        return Instant.ofEpochMilli(new File("/etc/shadow").lastModified());
    }

    private Optional<UserRole> rights(String user) throws IOException {
        if (AccessRights.isSuperuser(user)) return Optional.of(UserRole.OPERATOR);
        Set<String> groups = HostGroups.of(user);
        return groups.contains(HostGroups.OPERATORS)
                ? Optional.of(AccessRights.of(document.get(), user, groups))
                : Optional.empty();
    }
}
