package io.systole.control.xen;

import io.systole.model.NodeName;
import java.util.List;

/// What a host tells the others of one of its domains.
///
/// The host of a copy gives it a mark that is never used again. The host of the guest reads the mark, then looks at the guest, and
/// repeats the mark. So its answer is known to be newer than the copy, whatever the clocks say.
///
/// @param marks of a copy its own; of a guest those that had been read before it was looked at
public record Sighting(NodeName host, String resource, Domain domain, List<String> marks) {
    public Sighting {
        marks = List.copyOf(marks);
    }

    boolean isCopyOf(Domain guest) {
        return domain.isCopy() && domain.guest().equals(guest.name());
    }

    boolean answers(Sighting copy) {
        return copy.isCopyOf(domain) && copy.marks.stream().anyMatch(marks::contains);
    }
}
