package io.systole.operator.settings;

import io.systole.model.LenientParser;
import io.systole.model.SpellingSuggestion;
import io.systole.operator.settings.Settings.PemFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Parses the settings file of `systoled`. It supports only the TOML that the file needs: comments, and lines like
/// `listen = "0.0.0.0:7410"`.
public final class SettingsFile {
    public sealed interface Result {
        record Understood(Settings settings) implements Result {}

        /// @param problems each with file, line and advice
        record Refused(List<String> problems) implements Result {}
    }

    private static final List<String> KNOWN =
            List.of("listen", "certificate", "key", "history-days");

    private static final Pattern LINE =
            Pattern.compile(
                    "\\s*(?:(?<name>[\\w-]+)\\s*=\\s*(?:\"(?<text>[^\"\\\\]*)\"|(?<number>\\d+))\\s*)?(?:#.*)?");

    private static final Pattern ADDRESS =
            Pattern.compile("(?<host>[^:]+|\\[.+]):(?<port>\\d{1,5})");

    private record Value(int line, String text) {}

    private final Path file;
    private final Map<String, Value> values = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();

    private SettingsFile(Path file) {
        this.file = file;
    }

    /// A missing file gives the defaults.
    public static Result read(Path path) {
        var file = new SettingsFile(path);
        try {
            List<String> lines = Files.readAllLines(path);
            for (int i = 0; i < lines.size(); i++) file.read(i + 1, lines.get(i));
        } catch (NoSuchFileException absent) {
            // as if it were empty
        } catch (IOException unreadable) {
            return new Result.Refused(List.of("%s can't be read: %s".formatted(path, unreadable)));
        }
        Settings settings = file.settings();
        return file.problems.isEmpty()
                ? new Result.Understood(settings)
                : new Result.Refused(List.copyOf(file.problems));
    }

    private void read(int number, String line) {
        var match = LINE.matcher(line);
        if (!match.matches()) {
            refuse(number, "invalid syntax. Settings look like: listen = \"0.0.0.0:7410\"");
            return;
        }
        String name = match.group("name");
        if (name == null) return;
        if (!KNOWN.contains(name)) {
            String advice = new SpellingSuggestion(KNOWN).advice(name);
            refuse(
                    number,
                    "there is no setting '%s'. %s"
                            .formatted(
                                    name,
                                    advice.isEmpty()
                                            ? "There are: " + String.join(", ", KNOWN)
                                            : advice));
            return;
        }
        String text = match.group("text");
        var value = new Value(number, text == null ? match.group("number") : text);
        Value before = values.put(name, value);
        if (before != null)
            refuse(number, "'%s' is already set in line %d".formatted(name, before.line()));
    }

    private void refuse(int line, String problem) {
        problems.add("%s:%d  %s".formatted(file, line, problem));
    }

    private Settings settings() {
        return new Settings(
                value("listen").map(this::address).orElse(Settings.USUAL.listen()),
                certificate(),
                value("history-days").map(this::days).orElse(Settings.USUAL.keptHistory()));
    }

    private Optional<Value> value(String name) {
        return Optional.ofNullable(values.get(name));
    }

    private InetSocketAddress address(Value value) {
        var match = ADDRESS.matcher(value.text());
        if (match.matches()) {
            int port = Integer.parseInt(match.group("port"));
            if (port > 0 && port < 65536) {
                var address = new InetSocketAddress(match.group("host"), port);
                if (!address.isUnresolved()) return address;
            }
        }
        refuse(
                value.line(),
                "'%s' is no address with a port, as 192.168.1.11:7410 or, for all addresses of this host, 0.0.0.0:7410"
                        .formatted(value.text()));
        return Settings.USUAL.listen();
    }

    private Optional<PemFiles> certificate() {
        Optional<Value> certificate = value("certificate");
        Optional<Value> key = value("key");
        if (certificate.isPresent() && key.isPresent())
            return Optional.of(
                    new PemFiles(Path.of(certificate.get().text()), Path.of(key.get().text())));
        certificate.ifPresent(it -> refuse(it.line(), "the certificate needs its 'key' as well"));
        key.ifPresent(it -> refuse(it.line(), "the key needs its 'certificate' as well"));
        return Optional.empty();
    }

    private Period days(Value value) {
        long number =
                value.text().matches("\\s*\\+?\\d+\\s*(d|days?)?\\s*")
                        ? LenientParser.integer(value.text()).orElse(0)
                        : 0;
        int days = Math.clamp(number, 0, Integer.MAX_VALUE);
        if (days < 1) refuse(value.line(), "'history-days' is a number of days, at least 1");
        return Period.ofDays(days);
    }
}
