package io.systole.control.report;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// What the scheduler daemon has to tell the administrator. It keeps each as a transient attribute of the DC, so that
/// any host can tell it.
///
/// @param detail the cause, as part of a sentence
public record SchedulerNotice(Kind kind, String detail) {
    /// The names of all these attributes begin so.
    public static final String PREFIX = "systole-notice-";

    public enum Kind {
        /// Systole can't read the document.
        UNREADABLE,
        /// Systole's scheduler fails, or takes too long.
        FAILING,
        /// Pacemaker's own scheduler has no answer either.
        UNDECIDED,
        /// The check of the plan has left out steps.
        INCOMPLETE;

        public String attribute() {
            return PREFIX + name().toLowerCase(Locale.ROOT);
        }
    }

    /// Those of the present DC: what a former one has left says nothing about now.
    public static List<SchedulerNotice> in(Element document) {
        var pairs =
                document.children("status")
                        .flatMap(status -> status.children("node_state"))
                        .filter(state -> state.id().equals(document.attribute("dc-uuid", "")))
                        .flatMap(state -> state.children("transient_attributes"))
                        .flatMap(Element::everything)
                        .toList();
        var notices = new ArrayList<SchedulerNotice>();
        for (Kind kind : Kind.values())
            for (Element pair : pairs)
                if (pair.attribute("name", "").equals(kind.attribute()))
                    notices.add(new SchedulerNotice(kind, pair.attribute("value", "")));
        return List.copyOf(notices);
    }

    /// Whether Pacemaker's own scheduler decides, whatever the policy.
    public boolean isStockDeciding() {
        return kind == Kind.UNREADABLE || kind == Kind.FAILING;
    }

    /// As part of a sentence.
    public String reason() {
        String lead =
                switch (kind) {
                    case UNREADABLE ->
                            "Pacemaker's own scheduler decides, because Systole can't read the configuration";
                    case FAILING ->
                            "Pacemaker's own scheduler decides, because Systole's has failed";
                    case UNDECIDED -> "nothing is decided";
                    case INCOMPLETE -> "the plan check has left out steps that could do harm";
                };
        return lead + ": " + detail;
    }

    public String what() {
        return Character.toUpperCase(reason().charAt(0)) + reason().substring(1) + ".";
    }

    /// What follows from it, and what to do.
    public String advice() {
        String report = " Please report it with the archive of `systole report` from the DC.";
        return switch (kind) {
            case UNREADABLE ->
                    "A drain or a failed migration may restart VMs. Upgrade Systole, or undo that change.";
            case FAILING -> "A drain or a failed migration may restart VMs." + report;
            case UNDECIDED ->
                    "Failed resources are not recovered. Scheduling is retried every 10 s; crm_verify -LV may show the cause.";
            case INCOMPLETE ->
                    "Running resources are not affected, but a move or a drain may not finish."
                            + report;
        };
    }

    public String describe() {
        return what() + " " + advice();
    }
}
