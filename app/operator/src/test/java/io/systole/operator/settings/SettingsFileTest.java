package io.systole.operator.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.operator.settings.SettingsFile.Result;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Period;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsFileTest {
    @TempDir private Path directory;

    private Result read(String text) throws IOException {
        Path file = directory.resolve("systoled.toml");
        Files.writeString(file, text);
        return SettingsFile.read(file);
    }

    @Test
    void theInstalledFileReportsEachSettingWithItsDefault() throws IOException {
        assertEquals(
                new Result.Understood(Settings.USUAL),
                SettingsFile.read(directory.resolve("none")));

        Path installed =
                Path.of(
                        System.getProperty("systole.home"),
                        "app/packages/src/main/systole/systoled.toml");
        assertEquals(new Result.Understood(Settings.USUAL), SettingsFile.read(installed));
        String switchedOn = Files.readString(installed).replaceAll("(?m)^#(?=\\w)", "");
        var settings = ((Result.Understood) read(switchedOn)).settings();
        assertTrue(settings.certificate().isPresent());
        assertEquals(
                Settings.USUAL,
                new Settings(settings.listen(), Optional.empty(), settings.keptHistory()));
    }

    @Test
    void theFileOfAnEarlierVersionKeepsItsMeaning() throws IOException {
        String shipped = Files.readString(Path.of("src/test/resources/promised/systoled.toml"));
        assertEquals(new Result.Understood(Settings.USUAL), read(shipped));
        String edited =
                shipped.replaceAll("(?m)^#(?=\\w)", "").replace("7410", "443").replace("90", "7");
        var settings = ((Result.Understood) read(edited)).settings();
        assertEquals(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 443), settings.listen());
        assertEquals(Period.ofDays(7), settings.keptHistory());
        assertEquals(
                Optional.of(
                        new Settings.PemFiles(
                                Path.of("/etc/ssl/certs/systoled.pem"),
                                Path.of("/etc/ssl/private/systoled.pem"))),
                settings.certificate());
    }

    @Test
    void daysMayHaveTheirUnit() throws IOException {
        var understood = (Result.Understood) read("history-days = \"30 days\"\n");
        assertEquals(Period.ofDays(30), understood.settings().keptHistory());
    }

    @Test
    void aHugeNumberOfDaysDoesNotShortenTheHistory() throws IOException {
        var understood = (Result.Understood) read("history-days = 4294967297\n");
        assertEquals(Period.ofDays(Integer.MAX_VALUE), understood.settings().keptHistory());
    }

    @Test
    void whatIsSetHolds() throws IOException {
        assertEquals(
                new Result.Understood(
                        new Settings(
                                new InetSocketAddress("::", 443),
                                Optional.empty(),
                                Period.ofDays(7))),
                read("listen = \"[::]:443\" # everywhere\n\n  history-days=7\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "lissten = \"0.0.0.0:7410\" | there is no setting 'lissten'. Maybe you mean 'listen'.",
                "port = 7410                | there is no setting 'port'. There are: listen, certificate, key, history-days",
                "listen = 0.0.0.0:7410      | invalid syntax. Settings look like: listen = \"0.0.0.0:7410\"",
                "listen = \"0.0.0.0\"       | '0.0.0.0' is no address with a port, as 192.168.1.11:7410 or, for all addresses of this host, 0.0.0.0:7410",
                "history-days = 0           | 'history-days' is a number of days, at least 1",
                "history-days = \"1y\"      | 'history-days' is a number of days, at least 1",
                "history-days = \"12 months\" | 'history-days' is a number of days, at least 1",
                "key = \"/etc/key.pem\"     | the key needs its 'certificate' as well",
            })
    void whatIsWrongIsRefusedWithItsPlaceAndAdvice(String line, String problem) throws IOException {
        assertEquals(
                new Result.Refused(List.of(directory + "/systoled.toml:2  " + problem)),
                read("# a comment\n" + line));
    }
}
