package io.systole.schedulerd;

import io.systole.cib.Problem;
import io.systole.cib.document.Element;
import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.pacemaker.archive.InputSeries;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Validates each new configuration that the scheduler daemon receives, and logs its worst problem once.
final class ConfigurationProblems {
    private static final String NAME = "the configuration";

    private final PacemakerLog log;

    /// The version attributes of the last configuration that was validated.
    private List<String> version = List.of();

    private List<String> logged = List.of();
    private InputSeries series = InputSeries.INPUT;

    ConfigurationProblems(PacemakerLog log) {
        this.log = log;
    }

    /// Validates the configuration alone, without the status section.
    static List<Problem> of(Element document) {
        return CibValidator.validate(CibValues.withStatus(document, Element.of("status")), NAME);
    }

    /// Validates the configuration if it has changed, and returns the series in which to save the input: `pe-error`, `pe-warn` or
    /// `pe-input`, according to the worst problem.
    InputSeries check(Element document) {
        var now =
                Stream.of("admin_epoch", "epoch", "crm_feature_set", "validate-with")
                        .map(name -> document.attribute(name, ""))
                        .toList();
        if (now.equals(version)) return series;
        version = now;
        var versionWarning = CibReader.newerVersionWarning(document, NAME);
        // The warning about a newer Pacemaker is logged separately, and does not affect the series.
        var worst =
                of(document).stream()
                        .filter(problem -> !versionWarning.equals(Optional.of(problem)))
                        .min(Comparator.comparing(Problem::severity));
        var lines =
                Stream.concat(versionWarning.stream(), worst.stream())
                        .map(it ->
                                "%s. %s `systole doctor` shows the details."
                                        .formatted(it.what(), it.consequence()))
                        .toList();
        for (String line : lines) if (!logged.contains(line)) log.warning(line);
        logged = lines;
        series =
                worst.map(it -> it.isError() ? InputSeries.ERROR : InputSeries.WARNING)
                        .orElse(InputSeries.INPUT);
        return series;
    }
}
