package io.systole.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.systole.model.Behavior;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each [Behavior] makes a difference in a plan.
class BehaviorTest {
    @ParameterizedTest
    @EnumSource
    void aScenarioPassesWithItAndFailsWithoutIt(Behavior behavior) throws IOException {
        var scenario =
                Scenario.read(ScenarioTest.directory().resolve(scenarioOf(behavior) + ".txt"));
        String without = ScenarioTest.planOf(scenario, it -> it.without(behavior));
        assertEquals(scenario.expected(), ScenarioTest.planOf(scenario, it -> it));
        assertNotEquals(scenario.expected(), without);
    }

    private static String scenarioOf(Behavior behavior) {
        return switch (behavior) {
            case PROBE_AFTER_FAILED_MIGRATION -> "a-vm-is-probed-after-a-failed-migration";
            case ASK_THE_HYPERVISORS -> "a-paused-copy-is-stopped-after-a-clean-up";
            case TRY_TARGETS_IN_TURN -> "the-target-that-has-waited-longest-is-next";
            case MATCH_MIGRATION_HALVES -> "a-half-done-migration-of-a-clone-instance-is-finished";
            case AVOID_UNFIT_HOSTS -> "no-vm-migrates-to-a-host-without-its-definition";
            case RESPECT_STRAY_GUESTS -> "a-vm-that-a-hypervisor-reports-is-not-started-again";
            case AWAIT_STORAGE -> "storage-that-answers-on-no-host-is-waited-for";
            case KEEP_LAST_COPY -> "the-only-current-copy-stays-on-its-drained-host";
            case TIE_TO_STORAGE -> "a-vm-that-is-only-ordered-stays-with-its-mount";
            case UNMOUNT_FIRST -> "an-nfs-server-stops-after-its-next-host-has-unmounted";
            case MIGRATE_REPLICAS_IN_TURN -> "vms-that-are-kept-apart-migrate-in-turn";
            case COUNT_MEASURED_MEMORY -> "a-drain-finds-the-only-way-in-which-the-vms-fit";
            case PREFER_FINISHED_HOSTS -> "a-maintenance-run-prefers-a-finished-host";
            case MOVE_DESPITE_STICKINESS -> "a-requested-move-outweighs-any-stickiness";
            case AWAIT_DISK_JOBS -> "a-drain-waits-for-a-backup";
            case GROW_MIGRATION_TIMEOUT -> "a-large-vm-gets-more-time-to-migrate";
            case CONVERGE_BUSY_GUESTS -> "a-migration-may-throttle-a-busy-guest";
            case CHECK_AFTER_MIGRATION -> "a-vm-is-checked-after-its-migration";
            case MIGRATE_IN_PARALLEL -> "a-chain-migrates-together";
            case MIGRATE_BY_PRIORITY -> "the-largest-vm-migrates-first";
            case RECOVER_BEFORE_MIGRATING -> "a-recovery-comes-before-a-migration";
            case RESTART_AFTER_BOOT -> "a-dependant-restarts-when-its-dependency-boots";
            case AWAIT_SERVICE_IN_BACKGROUND -> "a-start-does-not-wait-for-its-service";
            case STOP_PROMOTABLE_LAST -> "a-promotable-instance-stops-after-the-migrations";
            case RETRY_FAILED_MONITOR -> "a-failed-monitor-is-repeated";
            case CHECK_ABSENT_GUESTS -> "a-guest-that-is-reported-absent-is-monitored-at-once";
            case READ_HIDDEN_FAILURES -> "a-monitor-failure-counts-after-an-earlier-probe";
            case KEEP_AFTER_CHANGE -> "a-changed-vm-is-asked-for";
            case HOLD_WITHOUT_CONSENT -> "a-drain-without-another-node-stops-nothing";
            case IGNORE_MERE_PREFERENCES -> "a-service-does-not-return-to-a-preferred-host";
            case BALANCE_CALMLY -> "no-vm-moves-for-balance-if-that-does-not-help";
            case ORDER_AROUND_MIGRATIONS -> "a-colocation-alone-orders-a-migration";
            case DEPEND_ON_USED_INSTANCES -> "a-vm-does-not-wait-for-instances-on-other-hosts";
            case KEEP_BESIDE_BLOCKED ->
                    "a-colocated-service-that-fails-elsewhere-does-not-stop-the-vm";
            case RESOLVE_STUCK_ACTIONS -> "an-impossible-start-delays-no-migration";
            case CHECK_PLAN -> "the-plan-check-withholds-a-harmful-step";
            case KEEP_GUEST_NODES -> "a-guest-node-is-connected-after-its-vm-has-arrived";
            case PROBE_BEFORE_PROMOTION -> "nothing-is-promoted-before-all-instances-are-probed";
            case WAIT_BEFORE_SHUTDOWN -> "a-shutdown-waits-for-the-probes-of-its-host";
            case FOLLOW_UNMANAGED_PARENT -> "a-managed-member-of-an-unmanaged-group-is-left-alone";
            case UNFENCE_WITHOUT_RESTART -> "nothing-is-restarted-for-unfencing";
            case FENCE_FORGOTTEN_PEER -> "a-forgotten-peer-is-fenced-before-any-probe";
            case EVACUATE_BEFORE_FENCING -> "a-host-that-is-up-is-evacuated-before-it-is-fenced";
        };
    }
}
