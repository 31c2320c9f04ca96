package io.systole.packages;

import static io.systole.packages.Component.objects;
import static io.systole.packages.Component.text;
import static java.util.stream.Collectors.joining;

import io.systole.http.json.Json;
import io.systole.http.json.JsonReader;
import io.systole.http.json.MalformedJson;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/// Writes the software bill of materials of the packages, and the third-party notices that follow from it.
///
/// Maven's bill lists the libraries. This program keeps the libraries that are really packaged, and adds the Java runtime and the
/// web UI's library and fonts. It records the version and modules of the JVM that runs it, so it must run on the packaged
/// runtime.
public final class BillOfMaterials {
    private static final Pattern LEGAL =
            Pattern.compile("(?i)(META-INF/)?[^/]*(LICENSE|NOTICE)[^/]*(?<!\\.class)");

    private BillOfMaterials() {}

    /// @param arguments Maven's bill, the directory of the jars, the package's version, lit-html's version, the output
    /// directory, and the time of the sources in seconds since 1970
    public static void main(String[] arguments)
            throws IOException, MalformedJson, NoSuchAlgorithmException {
        var maven = (Map<?, ?>) JsonReader.read(Files.readString(Path.of(arguments[0])));
        Path jars = Path.of(arguments[1]);
        var components = new ArrayList<>(libraries(maven, jars));
        components.add(runtime());
        components.addAll(ofWebUi(jars, arguments[3]));
        Path directory = Path.of(arguments[4]);
        Files.writeString(
                directory.resolve("sbom.cdx.json"),
                Json.write(
                        bill(
                                maven,
                                arguments[2],
                                Instant.ofEpochSecond(Long.parseLong(arguments[5])),
                                components)));
        Files.writeString(directory.resolve("THIRD-PARTY-NOTICES"), Notices.of(components));
    }

    /// Each jar must be in Maven's bill, with the same checksum.
    private static List<Component> libraries(Map<?, ?> maven, Path directory)
            throws IOException, NoSuchAlgorithmException {
        var byChecksum = new HashMap<String, Map<?, ?>>();
        objects(maven, "components")
                .forEach(entry ->
                        objects(entry, "hashes")
                                .forEach(hash -> byChecksum.put(text(hash, "content"), entry)));
        var found = new LinkedHashMap<Map<?, ?>, Component>();
        for (Path jar : jars(directory)) {
            byte[] checksum = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
            Map<?, ?> entry = byChecksum.get(HexFormat.of().formatHex(checksum));
            if (entry == null)
                throw new IOException(
                        "%s is not among the dependencies of app/packages. If it is left from an earlier build, run `mvn clean`."
                                .formatted(jar.getFileName()));
            found.put(entry, new Component(entry, readEntries(jar, LEGAL)));
        }
        return List.copyOf(found.values());
    }

    private static List<Path> jars(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            return files.filter(it -> it.toString().endsWith(".jar")).sorted().toList();
        }
    }

    private static List<String> readEntries(Path jar, Pattern names) throws IOException {
        var texts = new ArrayList<String>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry :
                    zip.stream().filter(it -> names.matcher(it.getName()).matches()).toList())
                texts.add(
                        new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8)
                                .strip());
        }
        return texts;
    }

    private static Component runtime() {
        Runtime.Version version = Runtime.version();
        String number = version.version().stream().map(Object::toString).collect(joining("."));
        var entry =
                Component.entry(
                        "platform",
                        "OpenJDK",
                        version.toString(),
                        "pkg:generic/oracle/openjdk@" + number,
                        "GPL-2.0-only WITH Classpath-exception-2.0",
                        System.getProperty("java.vendor.url"));
        entry.put("supplier", Map.of("name", System.getProperty("java.vendor")));
        entry.put("cpe", "cpe:2.3:a:oracle:openjdk:%s:*:*:*:*:*:*:*".formatted(number));
        entry.put(
                "description",
                ModuleFinder.ofSystem().findAll().stream()
                        .map(it -> it.descriptor().name())
                        .sorted()
                        .collect(joining(", ", "The Java runtime, with the modules ", "")));
        return new Component(
                entry,
                List.of(
                        "The licences of the Java runtime and of its parts are in /usr/lib/systole/runtime/legal."));
    }

    private static List<Component> ofWebUi(Path directory, String litVersion) throws IOException {
        Path jar =
                jars(directory).stream()
                        .filter(it -> it.getFileName().toString().startsWith("systole-http"))
                        .findFirst()
                        .orElseThrow();
        return List.of(
                new Component(
                        Component.entry(
                                "library",
                                "lit-html",
                                litVersion,
                                "pkg:npm/lit-html@" + litVersion,
                                "BSD-3-Clause",
                                "https://lit.dev"),
                        readEntries(jar, Pattern.compile("web/lib/lit-html/LICENSE"))),
                new Component(
                        Component.entry(
                                "file",
                                "Archivo",
                                "",
                                "pkg:github/Omnibus-Type/Archivo",
                                "OFL-1.1",
                                "https://github.com/Omnibus-Type/Archivo"),
                        readEntries(jar, Pattern.compile("web/fonts/archivo-OFL.txt"))),
                new Component(
                        Component.entry(
                                "file",
                                "IBM Plex Mono",
                                "",
                                "pkg:github/IBM/plex",
                                "OFL-1.1",
                                "https://github.com/IBM/plex"),
                        readEntries(jar, Pattern.compile("web/fonts/plex-mono-OFL.txt"))));
    }

    private static Map<String, Object> bill(
            Map<?, ?> maven, String version, Instant time, List<Component> components) {
        String self = "pkg:generic/systole@" + version.replace("+", "%2B");
        var product =
                new TreeMap<String, Object>(
                        Map.of(
                                "type",
                                "application",
                                "bom-ref",
                                self,
                                "name",
                                "systole",
                                "version",
                                version,
                                "purl",
                                self));
        product.put("licenses", List.of(Map.of("expression", "Apache-2.0")));
        var packaged = components.stream().map(it -> text(it.entry(), "bom-ref")).toList();
        var dependencies = new ArrayList<>(List.of(dependency(self, packaged)));
        objects(maven, "dependencies")
                .filter(it -> packaged.contains(text(it, "ref")))
                .forEach(it ->
                        dependencies.add(
                                dependency(
                                        text(it, "ref"),
                                        it.get("dependsOn") instanceof List<?> used
                                                ? packaged.stream().filter(used::contains).toList()
                                                : List.of())));
        var bill = new LinkedHashMap<String, Object>();
        bill.put("bomFormat", "CycloneDX");
        bill.put("specVersion", text(maven, "specVersion"));
        bill.put(
                "serialNumber",
                "urn:uuid:"
                        + UUID.nameUUIDFromBytes(
                                (self + packaged).getBytes(StandardCharsets.UTF_8)));
        bill.put("version", 1);
        bill.put(
                "metadata",
                new TreeMap<>(Map.of("timestamp", time.toString(), "component", product)));
        bill.put("components", components.stream().map(Component::entry).toList());
        bill.put("dependencies", dependencies);
        return bill;
    }

    private static Map<String, Object> dependency(String user, List<String> used) {
        return new TreeMap<>(Map.of("ref", user, "dependsOn", used));
    }
}
