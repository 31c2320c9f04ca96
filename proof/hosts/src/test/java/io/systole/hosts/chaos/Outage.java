package io.systole.hosts.chaos;

import io.systole.hosts.cluster.GuestStay;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// An interruption of a guest, from its last output before a reboot to its first output after it.
record Outage(String guest, String host, Instant from, Instant until) {

    static List<Outage> in(Map<String, List<GuestStay>> stays) {
        var outages = new ArrayList<Outage>();
        stays.forEach((guest, places) -> {
            for (int i = 1; i < places.size(); i++) {
                GuestStay before = places.get(i - 1);
                GuestStay after = places.get(i);
                if (after.boot() > before.boot())
                    outages.add(
                            new Outage(
                                    guest,
                                    before.host(),
                                    /* from= */ before.until(),
                                    /* until= */ after.from()));
            }
        });
        return outages;
    }

    @Override
    public String toString() {
        return "%s was down from %s, when it was on %s, until %s"
                .formatted(guest, from, host, until);
    }
}
