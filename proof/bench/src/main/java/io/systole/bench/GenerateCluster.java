package io.systole.bench;

import io.systole.cib.xml.CibWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the CIB of a generated cluster to a file: `GenerateCluster HOSTS VMS FILE [SEED [probed|sparse|none]]`.
public final class GenerateCluster {
    private GenerateCluster() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length < 3) {
            System.err.println("usage: GenerateCluster HOSTS VMS FILE [SEED [probed|sparse|none]]");
            System.exit(64);
        }
        var defaults =
                ClusterShape.of(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        long seed = arguments.length > 3 ? Long.parseLong(arguments[3]) : defaults.seed();
        var history = arguments.length > 4 ? history(arguments[4]) : defaults.history();
        var shape = new ClusterShape(defaults.hosts(), defaults.vms(), seed, history);
        try (BufferedWriter out = Files.newBufferedWriter(Path.of(arguments[2]))) {
            CibWriter.write(GeneratedCib.of(shape), out);
        }
    }

    private static ClusterShape.History history(String text) {
        return switch (text) {
            case "probed" -> ClusterShape.History.PROBED;
            case "sparse" -> ClusterShape.History.SPARSE;
            case "none" -> ClusterShape.History.NONE;
            default ->
                    throw new IllegalArgumentException("neither probed, sparse nor none: " + text);
        };
    }
}
