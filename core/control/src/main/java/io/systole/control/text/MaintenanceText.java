package io.systole.control.text;

import io.systole.cib.document.Element;
import io.systole.control.MaintenanceRun;
import io.systole.control.MaintenanceRun.Remark;
import io.systole.control.MaintenanceRun.State;
import io.systole.model.NodeName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A maintenance run, in words.
public final class MaintenanceText {
    private MaintenanceText() {}

    /// `xen2: failed`
    public static String host(Element document, NodeName host, State state) {
        List<Remark> remarks = MaintenanceRun.remarks(document, host);
        String word =
                remarks.stream()
                        .filter(it -> it != Remark.ABORTED)
                        .findFirst()
                        .map(Remark::toString)
                        .orElse(state.toString());
        if (MaintenanceRun.formerBoot(document, host).isPresent()) word = "waiting for its reboot";
        return host
                + ": "
                + word
                + (remarks.contains(Remark.ABORTED) ? ", the run was aborted" : "");
    }

    /// Of a run that is not over.
    public static Optional<String> summary(Element document) {
        var run = MaintenanceRun.of(document);
        if (run.values().stream().allMatch(State::isOver)) return Optional.empty();
        return Optional.of(
                run.entrySet().stream()
                                .map(it -> host(document, it.getKey(), it.getValue()))
                                .collect(
                                        Collectors.joining(
                                                "; ", "A maintenance run is open (", ")."))
                        + next(document).map(it -> " " + it).orElse(""));
    }

    /// What to do about a run that will not go on by itself.
    public static Optional<String> next(Element document) {
        return MaintenanceRun.current(document)
                .filter(host ->
                        !MaintenanceRun.remarks(document, host).isEmpty()
                                && MaintenanceRun.formerBoot(document, host).isEmpty())
                .map(host ->
                        "To do the work on %s: systole maintenance resume --work COMMAND. To put it back in service without: systole maintenance skip"
                                .formatted(host));
    }
}
