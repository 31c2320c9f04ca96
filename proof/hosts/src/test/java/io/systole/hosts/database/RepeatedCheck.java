package io.systole.hosts.database;

import io.systole.control.cluster.report.CheckResult;
import io.systole.host.check.ServiceProber;
import java.time.Duration;
import java.util.TreeMap;

/// A program for a host: `COUNT SPEC` makes so many attempts of a check, and prints how often each outcome was.
public final class RepeatedCheck {
    private RepeatedCheck() {}

    public static void main(String[] arguments) throws InterruptedException {
        var prober = ServiceProber.ofThisHost();
        var outcomes = new TreeMap<CheckResult.Outcome, Integer>();
        for (int i = Integer.parseInt(arguments[0]); i > 0; i--) {
            outcomes.merge(
                    prober.attempt(arguments[1], Duration.ofMinutes(1), _ -> CheckResult.PASSED)
                            .join()
                            .outcome(),
                    1,
                    Integer::sum);
            Thread.sleep(20);
        }
        System.out.println(outcomes);
    }
}
