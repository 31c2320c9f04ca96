package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GIT;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.PROCESSOR_EMULATOR;
import static io.systole.hosts.cluster.Software.RPM;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.hosts.cluster.Needs;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The Debian package on a host whose Pacemaker does not run.
@RealHosts(DPKG)
class InstalledPackageIT {
    private static final Path HOME = Path.of(System.getProperty("systole.home"));

    @AutoClose private final Hosts hosts = Hosts.boot(List.of("alone"));
    private final Host host = hosts.named("alone");

    @Test
    @Needs(PROCESSOR_EMULATOR)
    void allProgramsRunWithTheirCachesOnTheSimplestProcessor() throws IOException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "this is no x86-64");
        Packages.install(host, Packages.systole());
        host.receive(HOME.resolve("examples/founding/cib.xml"), "/tmp/cib.xml");
        // With AOTMode=on, Java ends instead of going on without the cache.
        host.run(
                """
                cd /usr/lib/systole/runtime/bin && mv java real-java && install /dev/stdin java <<'END'
                #!/bin/sh
                case $* in *AOTCache*) set -- -XX:AOTMode=on "$@" ;; esac
                exec qemu-x86_64 -cpu qemu64 /usr/lib/systole/runtime/bin/real-java "$@"
                END
                mkdir -p /run/systole /var/lib/systole && touch /run/output
                """);
        assertStarts(
                "systole simulate /tmp/cib.xml --standby xen1", () -> hasSaid("Migrate *domU1"));
        assertStarts(
                "echo -e 'hacluster\\nwrong' | /usr/lib/systole/check-password",
                () -> hasSaid("^no$"));
        assertStarts(
                "PCMK_logfile=/run/output /usr/lib/systole/pacemaker-schedulerd",
                () -> hasSaid("is ready to decide"));
        assertStarts("/usr/lib/systole/systoled", () -> hasSaid("Is Pacemaker running"));
    }

    @Test
    @Needs(SYSTEMD)
    void anInstallationSwitchesTheServicesOnAndAnUpgradeLeavesThemAlone() throws IOException {
        assertServicesAreOnAfterARemovalOf(Packages.systole());
        host.run("systemctl disable systoled");
        Packages.install(host, Packages.systole());
        assertEquals("disabled\nenabled", services());
    }

    @Test
    @Needs(SYSTEMD)
    @Slow
    void theServicesAreSwitchedOnAfterARemovalOfAnEarlierVersion() throws IOException {
        assertServicesAreOnAfterARemovalOf(Packages.former());
    }

    @Test
    void theBillOfMaterialsAndTheNoticesNameLibrariesAndRuntime() throws IOException {
        Packages.install(host, Packages.systole());
        String bill = host.run("cat /usr/share/doc/systole/sbom.cdx.json");
        String notices = host.run("cat /usr/share/doc/systole/THIRD-PARTY-NOTICES");
        for (String name : List.of("picocli", "jetty-server", "OpenJDK", "lit-html")) {
            assertTrue(bill.contains("\"name\": \"" + name + "\""), name);
            assertTrue(notices.contains("\n" + name + " "), name);
        }
    }

    @Test
    void systoleStandsInTheDirectoryOfTheControllerAndFollowsIt() throws IOException {
        Packages.install(host, Packages.systole());
        host.run("mkdir -p /usr/libexec/pacemaker; /usr/lib/systole/switch-scheduler systole");
        String links = "find /usr/lib*/pacemaker -lname '/usr/lib/systole/*'";
        assertEquals("/usr/lib/pacemaker/pacemaker-schedulerd", host.run(links));
        host.run(
                """
                set -e; cd /tmp; mkdir -p next/DEBIAN next/usr/libexec/pacemaker
                echo next | tee next/usr/libexec/pacemaker/pacemaker-{controld,schedulerd}
                printf 'Package: pacemaker\\nVersion: 99\\nArchitecture: all\\nMaintainer: none\\nDescription: next\\n' >next/DEBIAN/control
                dpkg-deb --build next; dpkg --no-triggers --install next.deb; dpkg --triggers-only systole
                """);
        assertEquals("/usr/libexec/pacemaker/pacemaker-schedulerd", host.run(links));
        host.run("dpkg --no-triggers --purge systole");
        assertEquals("next", host.run("cat /usr/lib*/pacemaker/pacemaker-schedulerd*"));
        assertEquals("", host.run("dpkg-divert --list systole"));
    }

    @Test
    void theManPagesHaveEachSettingAndOption() throws IOException {
        host.receive(Packages.systole(), "/tmp/pages.deb");
        // A small installation of Debian leaves man pages out.
        host.run("dpkg --extract /tmp/pages.deb /tmp/pages");
        assertDescribes(
                "man5/systoled.toml.5",
                "app/packages/src/main/systole/systoled.toml",
                "(?m)^#([\\w-]+) =");
        assertDescribes(
                "man7/systole-options.7", "docs/reference/options.md", "(?m)^\\| `([\\w-]+)`");
    }

    private void assertDescribes(String page, String source, String pattern) throws IOException {
        String text =
                host.run("zcat /tmp/pages/usr/share/man/%s.gz".formatted(page))
                        .replace("\\-", "-")
                        .replace("\\fB", ".B ");
        var names =
                Pattern.compile(pattern)
                        .matcher(Files.readString(HOME.resolve(source)))
                        .results()
                        .toList();
        assertTrue(names.size() > 3, source);
        names.forEach(it -> assertTrue(text.contains(".TP\n.B " + it.group(1)), it.group(1)));
    }

    @Test
    @Needs(LIBVIRT)
    void withTheHelpersCapabilitiesVirshCanRunSsh() throws IOException {
        String capabilities =
                Files.readString(
                                HOME.resolve(
                                        "app/packages/src/main/systole/systole-helper.service"))
                        .replaceFirst("(?s).*\nCapabilityBoundingSet=([^\n]*).*", "$1")
                        .replaceAll(" ?CAP_", ",+")
                        .toLowerCase(Locale.ROOT);
        host.write("/tmp/ssh", "#!/bin/sh\ntouch /tmp/ssh-has-run\n");
        var virsh =
                host.attempt(
                        "chmod +x /tmp/ssh; setpriv --bounding-set -all%s virsh --readonly --connect 'qemu+ssh://other/system?command=/tmp/ssh' hostname"
                                .formatted(capabilities));
        assertTrue(host.attempt("test -e /tmp/ssh-has-run").succeeded(), virsh.output());
    }

    @Test
    @Needs({GIT, RPM})
    void aLaterCommitHasAHigherVersion() {
        host.run("git init /tmp/clone; mkdir /tmp/clone/bin");
        host.receive(HOME.resolve("bin/version"), "/tmp/clone/bin/version");
        host.run("git -C /tmp/clone add .");
        String before = "0.8.0+20280101000000.gffffffff";
        for (int commit = 1; commit <= 11; commit++) {
            // The first ten have the same time. The last is built in a shallow clone.
            host.run(
                    "cd /tmp/clone; GIT_COMMITTER_DATE='%d-01-01 12:00' git -c user.name=test -c user.email=test commit --allow-empty -m next"
                            .formatted(commit < 11 ? 2026 : 2027));
            String version =
                    host.run(
                            commit < 11
                                    ? "/tmp/clone/bin/version 0.9.0"
                                    : "git clone -q --depth 1 file:///tmp/clone /tmp/shallow; /tmp/shallow/bin/version 0.9.0");
            host.run("dpkg --compare-versions %s lt %s".formatted(before, version));
            assertEquals(
                    "-1",
                    host.run(
                            "rpm --eval '%%{lua:print(rpm.vercmp(\"%s\", \"%s\"))}'"
                                    .formatted(before, version)));
            before = version;
        }
    }

    private void assertServicesAreOnAfterARemovalOf(Path first) throws IOException {
        // The hosts have no systemd as process 1. Offline, systemctl switches on and off, and
        // starts nothing.
        host.write(
                "/usr/local/bin/systemctl",
                "#!/bin/sh\nSYSTEMD_OFFLINE=1 exec /bin/systemctl $(echo \"$@\" | sed s/--now//)\n");
        host.run("chmod +x /usr/local/bin/systemctl; mkdir -p /run/systemd/system");
        Packages.install(host, first);
        assertEquals("enabled\nenabled", services());
        host.run("dpkg --no-triggers --remove systole");
        assertEquals("", host.run("find /etc/systemd -name 'systole*'"));
        Packages.install(host, Packages.systole());
        assertEquals("enabled\nenabled", services());
    }

    private String services() {
        return host.attempt("systemctl is-enabled systoled systole-check-password.socket").output();
    }

    /// A daemon ends with the host. The output is not in `/tmp`: Pacemaker's tools give their log to `hacluster`, and then
    /// `fs.protected_regular` would keep root from appending to it.
    private void assertStarts(String line, BooleanSupplier works) {
        Process program = host.start("bash", "-c", line + " >>/run/output 2>&1");
        until(line, () -> !program.isAlive() || works.getAsBoolean());
        assertTrue(works.getAsBoolean(), () -> line + ": " + host.run("cat /run/output"));
    }

    private boolean hasSaid(String pattern) {
        return host.attempt("grep '%s' /run/output".formatted(pattern)).succeeded();
    }
}
