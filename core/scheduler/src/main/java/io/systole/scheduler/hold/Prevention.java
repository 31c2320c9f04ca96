package io.systole.scheduler.hold;

import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.placement.Pin;
import java.util.List;
import java.util.stream.Stream;

/// What the next plan has to respect.
record Prevention(List<Pin> pins, List<Holds.Ban> bans) {
    static final Prevention NONE = new Prevention(List.of(), List.of());

    static Prevention by(Pin pin) {
        return NONE.withPins(List.of(pin));
    }

    static Prevention by(Holds.Ban ban) {
        return NONE.withBans(List.of(ban));
    }

    Prevention withPins(List<? extends Pin> more) {
        return new Prevention(Stream.<Pin>concat(pins.stream(), more.stream()).toList(), bans);
    }

    Prevention withBans(List<Holds.Ban> more) {
        return new Prevention(pins, Stream.concat(bans.stream(), more.stream()).toList());
    }

    Holds addedTo(Holds holds) {
        return holds.with(pins, bans);
    }
}
