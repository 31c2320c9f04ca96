package io.systole.operator.signin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.pacemaker.tools.HostGroups;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;

/// The program `check-password`, which verifies passwords for `systoled`. It is separate because `systoled` runs as hacluster,
/// which may check no password but its own.
///
/// systemd starts it as root for each connection to its socket, which only hacluster may open. It reads a user's name and
/// password, a line each, and answers `yes` or `no`. Only members of the group haclient are checked, so it reveals nothing about
/// others, such as root.
public final class PasswordCheck {
    static final String YES = "yes";

    private PasswordCheck() {}

    public static void main(String[] arguments) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        String user = in.readLine();
        String password = in.readLine();
        boolean isRight =
                user != null
                        && password != null
                        && HostGroups.of(user).contains(HostGroups.OPERATORS)
                        && new Pam("systole").accepts(user, password);
        System.out.println(isRight ? YES : "no");
    }
}
