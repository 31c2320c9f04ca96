package io.systole.bench;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.jar.JarFile;

/// Times `status` in two builds, in turns and in one JVM: `StatusComparison FORMER NEW`, each the directory of a `systole-cli.jar`.
/// A run goes from the CIB's element tree to the text, with nothing cached. The median of the processor time counts.
public final class StatusComparison {
    private StatusComparison() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        List<Build> builds =
                List.of(Build.in(Path.of(arguments[0])), Build.in(Path.of(arguments[1])));
        for (ClusterShape shape : List.of(ClusterShape.of(4, 50), ClusterShape.of(16, 1000))) {
            Element draining = GeneratedCib.of(shape);
            Element inService = draining;
            for (NodeName host : CibValues.hosts(draining).keySet())
                inService = CibValues.withoutAttribute(inService, host, "standby");
            compare(
                    builds,
                    shape.vms(),
                    "at rest",
                    new Snapshot(inService, Instant.now(), _ -> Policy.CONTINUITY)
                            .atRest()
                            .document());
            compare(builds, shape.vms(), "draining", draining);
        }
    }

    private static void compare(List<Build> builds, int vms, String state, Element document)
            throws IOException, ReflectiveOperationException {
        var xml = new StringWriter();
        CibWriter.write(document, xml);
        Object[] roots = {builds.get(0).read(xml.toString()), builds.get(1).read(xml.toString())};
        int runs = vms < 100 ? 41 : 7;
        var nanos = new long[2][runs];
        var verdicts = new String[2];
        // The first runs warm up, and are overwritten.
        for (int run = 0; run < runs * 3 / 2; run++)
            for (int i = 0; i < 2; i++) {
                long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
                verdicts[i] = builds.get(i).status(roots[i]).split(":", 2)[0];
                nanos[i][run % runs] =
                        ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began;
            }
        for (long[] it : nanos) Arrays.sort(it);
        double former = nanos[0][runs / 2] / 1e6;
        double now = nanos[1][runs / 2] / 1e6;
        System.out.printf(
                "%5d VMs, %-8s  former %6.0f ms  new %6.0f ms  ratio %.2f  %s%n",
                vms, state, former, now, now / former, List.of(verdicts));
    }

    /// A build whose classes are found by their simple names, because their packages may differ.
    private record Build(ClassLoader loader, List<String> classes) {
        static Build in(Path directory) throws IOException {
            var classes = new ArrayList<String>();
            try (var jars =
                    Files.newDirectoryStream(directory, "systole-{control,cib,model}-*.jar")) {
                for (Path file : jars)
                    try (var jar = new JarFile(file.toFile())) {
                        jar.stream()
                                .forEach(it ->
                                        classes.add(
                                                it.getName()
                                                        .replace(".class", "")
                                                        .replace('/', '.')));
                    }
            }
            URL[] program = {directory.resolve("systole-cli.jar").toUri().toURL()};
            return new Build(
                    new URLClassLoader(program, ClassLoader.getPlatformClassLoader()), classes);
        }

        Class<?> type(String name) throws ClassNotFoundException {
            return loader.loadClass(
                    classes.stream()
                            .filter(it -> it.endsWith("." + name))
                            .findFirst()
                            .orElseThrow());
        }

        Object read(String xml) throws ReflectiveOperationException {
            Object result =
                    type("CibReader")
                            .getMethod("read", CharSequence.class, String.class)
                            .invoke(null, xml, "cib.xml");
            return type("Cib")
                    .getMethod("root")
                    .invoke(result.getClass().getMethod("cib").invoke(result));
        }

        /// Like the command, it takes one snapshot for the view, and another for the status.
        String status(Object root) throws ReflectiveOperationException {
            Object policy = type("Policy").getField("CONTINUITY").get(null);
            Function<Object, Object> choice = _ -> policy;
            var snapshot =
                    type("Snapshot").getConstructor(type("Element"), Instant.class, Function.class);
            Object view =
                    type("ClusterView")
                            .getMethod("of", type("Snapshot"))
                            .invoke(null, snapshot.newInstance(root, Instant.now(), choice));
            Object status =
                    type("ClusterStatus")
                            .getMethod("of", type("Snapshot"), view.getClass(), Map.class)
                            .invoke(
                                    null,
                                    snapshot.newInstance(root, Instant.now(), choice),
                                    view,
                                    Map.of());
            return (String)
                    type("StatusTable")
                            .getMethod(
                                    "of",
                                    status.getClass(),
                                    view.getClass(),
                                    type("AnsiColors"),
                                    type("Display"))
                            .invoke(
                                    null,
                                    status,
                                    view,
                                    type("AnsiColors").getField("NONE").get(null),
                                    type("Display").getField("PORTABLE").get(null));
        }
    }
}
