package io.systole.control.text.format;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NameList;
import io.systole.simulator.forecast.Forecast;
import java.util.ArrayList;
import java.util.List;

/// Words what a forecast has found beside the fates of the resources.
public final class ForecastText {
    private ForecastText() {}

    /// Returns sentences about the quorum, fencings that don't work, and a cluster that does not come to rest.
    public static List<String> notes(Snapshot cluster, Forecast forecast) {
        var notes = new ArrayList<String>();
        Element end = forecast.last().input().cib().root();
        if (forecast.losesQuorum()) notes.add(quorumLoss(cluster));
        else if (cluster.votes()
                .filter(it ->
                        it.without(
                                                cluster.clusterNodes().stream()
                                                        .filter(host ->
                                                                !CibValues.isMember(end, host))
                                                        .toList())
                                        .isTie()
                                && !it.isTie())
                .isPresent())
            notes.add(
                    "Half of the votes are left. If auto_tie_breaker decides against these hosts, %s."
                            .formatted(cluster.quorumLoss().consequence()));
        switch (forecast.rest()) {
            case Forecast.Rest.Reached _ -> {}
            case Forecast.Rest.AwaitsFencing(var hosts) ->
                    notes.add(
                            "%s can't be fenced, so what ran there is not recovered. See `systole fence status`."
                                    .formatted(NameList.and(hosts)));
            case Forecast.Rest.NotReached _ ->
                    notes.add("The simulated cluster does not come to rest, so more may happen.");
        }
        return notes;
    }

    public static String quorumLoss(Snapshot cluster) {
        return "Then %s.%s"
                .formatted(
                        cluster.quorumLoss().describe(),
                        cluster.votes().isPresent()
                                ? ""
                                : " This assumes one vote for each host, and no quorum device.");
    }
}
