package io.systole.operator;

import io.systole.operator.settings.Settings;
import io.systole.operator.settings.SettingsFile;
import java.util.Optional;

/// The entry point of `systoled`, which systemd starts without arguments as the user hacluster. It may be killed at any moment:
/// all lasting state is in the CIB and in the journal.
///
/// Exit code 1 after a bug in Systole; systemd starts it again. 78 if the settings can't be used.
public final class Main {
    private static final int INVALID_SETTINGS = 78;

    private Main() {}

    public static void main(String[] arguments) {
        Thread.setDefaultUncaughtExceptionHandler((_, fault) -> {
            fault.printStackTrace();
            log(
                    "Internal error, please report it with the archive of `systole report`. The cluster is not affected.");
            Runtime.getRuntime().halt(1);
        });
        // One line per server log entry, like all others: journald adds the time.
        System.setProperty("java.util.logging.SimpleFormatter.format", "%5$s%6$s%n");
        Optional<Settings> settings = settings();
        if (settings.isEmpty()) System.exit(INVALID_SETTINGS);
        new Daemon(settings.orElseThrow(), Main::log).start();
    }

    private static Optional<Settings> settings() {
        return switch (SettingsFile.read(Settings.FILE)) {
            case SettingsFile.Result.Understood(var settings) -> Optional.of(settings);
            case SettingsFile.Result.Refused(var problems) -> {
                problems.forEach(Main::log);
                log("systoled does not run before this is corrected. The cluster is not affected.");
                yield Optional.empty();
            }
        };
    }

    private static void log(String sentence) {
        System.out.println(sentence);
    }
}
