package io.systole.hosts.cluster;

import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import io.systole.hosts.machine.Hosts;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Marks tests that need hosts. Where hosts can't be created, the tests are skipped. They belong to the full build, unless they are in the [Wave].
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("hosts")
@ExtendWith({RealHosts.Condition.class, ClassTimer.class})
public @interface RealHosts {

    /// The `@Order` of a class that takes five minutes or more. It starts first, so that the build does not end with it alone.
    int LONGEST = 1;

    /// The same from three minutes on.
    int LONG = 2;

    /// What all tests of the class need besides [Software#CLUSTER].
    Software[] value() default Software.GUESTS;

    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Software[] needed =
                    context.getTestMethod()
                            .map(method -> method.getAnnotation(Needs.class))
                            .map(Needs::value)
                            .orElseGet(() ->
                                    context.getRequiredTestClass()
                                            .getAnnotation(RealHosts.class)
                                            .value());
            return missing(needed)
                    .map(ConditionEvaluationResult::disabled)
                    .orElseGet(() -> enabled("hosts can be created"));
        }

        /// Why hosts with this software can't be created here, and what to do; empty if they can.
        public static Optional<String> missing(Software... needed) {
            if (!System.getProperty("user.name").equals("root"))
                return Optional.of("real hosts need root: run .ci/run as root on Debian");
            List<String> packages =
                    Stream.concat(Stream.of(Software.CLUSTER), Stream.of(needed))
                            .filter(software -> !software.isInstalled())
                            .flatMap(software -> software.packages().stream())
                            .toList();
            if (packages.containsAll(Software.CLUSTER.packages()))
                return Optional.of(
                        "real hosts need Pacemaker and more: apt install $(cat proof/hosts/debian-packages)");
            if (!packages.isEmpty())
                return Optional.of(
                        "real hosts lack programs: apt install " + String.join(" ", packages));
            if (!Hosts.arePermitted())
                return Optional.of(
                        "real hosts need namespaces and mounts: use a VM or a privileged container");
            return Scheduler.directory()
                    .filter(directory -> !Files.exists(directory.resolve("pacemaker-schedulerd")))
                    .map(directory ->
                            "there is no scheduler to test in "
                                    + directory
                                    + ": run mvn verify with -am");
        }
    }
}
