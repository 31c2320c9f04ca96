package io.systole.control.diagnosis;

import io.systole.control.status.NextStep;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.NameList;
import io.systole.scheduler.observe.UnconfirmedFailureState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.function.Consumer;

/// Finds monitors that have raised a false alarm in the last week, for `systole doctor`.
final class FalseAlarmDiagnostic {

    private static final Duration LATELY = Duration.ofDays(7);

    private FalseAlarmDiagnostic() {}

    static void examine(DiagnosisContext cluster, Consumer<Finding> found) {
        Instant oldest = cluster.snapshot().now().minus(LATELY);
        var alarms = new ArrayList<UnconfirmedFailureState.Refuted>();
        for (UnconfirmedFailureState alarm : cluster.snapshot().observe().unconfirmedFailures())
            if (alarm instanceof UnconfirmedFailureState.Refuted refuted
                    && refuted.before().isAfter(oldest)) alarms.add(refuted);
        var single = alarms.stream().filter(it -> it.inARow() == 1).toList();
        if (single.size() > 1) {
            alarms.removeAll(single);
            found.accept(
                    Finding.advice(
                            "The monitors of %s have failed on %s, and later found all running."
                                    .formatted(
                                            NameList.and(
                                                    single.stream()
                                                            .map(it -> it.resource())
                                                            .distinct()
                                                            .toList()),
                                            NameList.and(
                                                    single.stream()
                                                            .map(it -> it.node())
                                                            .distinct()
                                                            .toList())),
                            "Look for a common cause, such as storage that was away, or a busy host.",
                            NextStep.Known.HISTORY.with(single.getFirst().resource())));
        }
        alarms.forEach(it -> found.accept(finding(it)));
    }

    private static Finding finding(UnconfirmedFailureState.Refuted alarm) {
        boolean isFrequent = alarm.inARow() > 1;
        String what =
                "The monitor of %s has raised %s on %s. The repeated monitor found it running."
                        .formatted(
                                alarm.resource(),
                                isFrequent
                                        ? alarm.inARow() + " false alarms in a row"
                                        : "a false alarm",
                                alarm.node());
        String why =
                "After %d within minutes of each other, the next one restarts it. Look for the cause, such as a timeout that is too short for a busy host."
                        .formatted(MonitorRetry.MOST_ALARMS);
        NextStep command = NextStep.Known.HISTORY.with(alarm.resource());
        return isFrequent
                ? Finding.warning(what, why, command)
                : Finding.advice(what, why, command);
    }
}
