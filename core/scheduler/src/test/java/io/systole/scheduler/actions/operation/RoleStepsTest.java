package io.systole.scheduler.actions.operation;

import static io.systole.model.Role.PROMOTED;
import static io.systole.model.Role.STARTED;
import static io.systole.model.Role.STOPPED;
import static io.systole.model.Role.UNKNOWN;
import static io.systole.model.Role.UNPROMOTED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.model.Role;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RoleStepsTest {
    private static String steps(Role from, Role to) {
        return RoleStep.from(from, to).stream()
                .map(change -> change.step() + " to " + change.leadsTo())
                .collect(Collectors.joining(", "));
    }

    @Test
    void aPromotionGoesThroughTheUnpromotedRole() {
        assertEquals("START to Unpromoted, PROMOTE to Promoted", steps(STOPPED, PROMOTED));
    }

    @Test
    void aPromotedResourceIsDemotedBeforeItStops() {
        assertEquals("DEMOTE to Unpromoted, STOP to Stopped", steps(PROMOTED, STOPPED));
    }

    @Test
    void aStartedResourceIsPromotedInOneStep() {
        assertEquals("PROMOTE to Promoted", steps(STARTED, PROMOTED));
    }

    @Test
    void aResourceInAnUnknownRoleIsStopped() {
        assertEquals("STOP to Stopped", steps(UNKNOWN, STOPPED));
    }

    @Test
    void aResourceInItsTargetRoleNeedsNoStep() {
        for (Role role : Role.values()) assertEquals("", steps(role, role));
    }

    @Test
    void fromStartedToUnpromotedThereIsNothingToDo() {
        assertEquals("", steps(STARTED, UNPROMOTED));
    }
}
