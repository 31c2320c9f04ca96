package io.systole.host.xen;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.xen.XenResources;
import io.systole.model.NodeName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Finds the domain name of a Xen VM as its resource agent does: the parameter `name`, else the name in its configuration file,
/// else the resource id.
public final class GuestNames {
    private static final Pattern NAME =
            Pattern.compile("(?m)^\\h*name\\h*=\\h*[\"']?([^\\s%\"']+)[\"']?$");

    private GuestNames() {}

    static Map<String, String> on(NodeName host, XenResources cluster) {
        var resources = new TreeMap<String, String>();
        for (String resource : cluster.names())
            resources.put(of(resource, cluster.parameters(resource, host)), resource);
        return resources;
    }

    public static String of(String resource, Map<String, String> parameters) {
        String name = parameters.getOrDefault("name", "");
        return name.isEmpty() ? in(parameters.getOrDefault("xmfile", "")).orElse(resource) : name;
    }

    private static Optional<String> in(String file) {
        try {
            var name = NAME.matcher(new String(Files.readAllBytes(Path.of(file)), UTF_8));
            return name.find() ? Optional.of(name.group(1)) : Optional.empty();
        } catch (IOException | InvalidPathException unreadable) {
            return Optional.empty();
        }
    }
}
