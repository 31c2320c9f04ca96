package io.systole.hosts.cluster;

import static java.util.Map.entry;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import io.systole.hosts.machine.Hosts;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that need hosts. Where hosts can't be created, the tests are skipped and the reason is printed.
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RealHosts.Condition.class)
public @interface RealHosts {

    final class Condition implements ExecutionCondition {
        private static final AtomicBoolean REPORTED = new AtomicBoolean();

        /// A program of each Debian package that the hosts need.
        private static final Map<String, String> PACKAGES =
                new TreeMap<>(
                        Map.ofEntries(
                                entry("corosync", "corosync"),
                                entry("pacemakerd", "pacemaker"),
                                entry("cibadmin", "pacemaker-cli-utils"),
                                entry("ocf-tester", "resource-agents"),
                                entry("qemu-system-x86_64", "qemu-system-x86"),
                                entry("ip", "iproute2"),
                                entry("ping", "iputils-ping"),
                                entry("fuser", "psmisc"),
                                entry("modprobe", "kmod"),
                                entry("gcc", "gcc"),
                                entry("rpmbuild", "rpm"),
                                entry("qemu-x86_64", "qemu-user"),
                                entry("fence_ipmilan", "fence-agents"),
                                entry("ipmi_sim", "openipmi"),
                                entry("libvirtd", "libvirt-daemon libvirt-daemon-driver-qemu"),
                                entry("virsh", "libvirt-clients")));

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return missing()
                    .map(reason -> {
                        if (!REPORTED.getAndSet(true)) {
                            System.out.println("Tests on real hosts are skipped: " + reason);
                        }
                        return disabled(reason);
                    })
                    .orElseGet(() -> enabled("hosts can be created"));
        }

        /// Why hosts can't be created here, as a sentence; empty if they can.
        public static Optional<String> missing() {
            if (!System.getProperty("user.name").equals("root")) {
                return Optional.of("only root can create hosts.");
            }
            List<String> missing =
                    PACKAGES.entrySet().stream()
                            .filter(program -> !isInstalled(program.getKey()))
                            .map(Map.Entry::getValue)
                            .toList();
            if (!missing.isEmpty()) {
                return Optional.of(
                        "programs are missing. Try: apt-get install --no-install-recommends "
                                + String.join(" ", missing));
            }
            return Scheduler.folder()
                    .filter(folder -> !Files.exists(folder.resolve("pacemaker-schedulerd")))
                    .map(folder -> "there is no scheduler to test in " + folder + ".");
        }

        private static boolean isInstalled(String program) {
            return Stream.of("/usr/sbin", "/usr/bin", "/sbin", "/bin")
                    .anyMatch(
                            folder -> Files.isExecutable(Path.of(Hosts.tree() + folder, program)));
        }
    }
}
