package io.systole.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class OperationKeyTest {
    @Test
    void aKeyIsReadFromTheRight() {
        assertEquals(
                Optional.of(new OperationKey("web", Task.MONITOR, 10_000)),
                OperationKey.parse("web_monitor_10000"));
        assertEquals(
                Optional.of(new OperationKey("my_db_1", Task.START, 0)),
                OperationKey.parse("my_db_1_start_0"));
        assertEquals(
                Optional.of(new OperationKey("web:0", Task.STOP, 0)),
                OperationKey.parse("web:0_stop_0"));
    }

    @Test
    void theTaskOfAMigrationContainsAnUnderscore() {
        assertEquals(
                Optional.of(new OperationKey("vm", Task.MIGRATE_TO, 0)),
                OperationKey.parse("vm_migrate_to_0"));
        assertEquals(
                Optional.of(new OperationKey("vm_migrate", Task.MIGRATE_FROM, 0)),
                OperationKey.parse("vm_migrate_migrate_from_0"));
    }

    @Test
    void theTaskOfANotificationIncludesItsKind() {
        assertEquals(
                Optional.of(new OperationKey("db", TaskName.of("pre_notify_demote"), 0)),
                OperationKey.parse("db_pre_notify_demote_0"));
        assertEquals(
                Optional.of(new OperationKey("db", TaskName.of("confirmed-post_notify_start"), 0)),
                OperationKey.parse("db_confirmed-post_notify_start_0"));
    }

    @Test
    void otherTextIsNotAKey() {
        for (String text : new String[] {"", "web", "web_start", "web_start_soon", "_0"}) {
            assertEquals(Optional.empty(), OperationKey.parse(text), text);
        }
    }

    @Test
    void aKeyIsWrittenAsItIsRead() {
        assertEquals("vm_migrate_to_0", new OperationKey("vm", Task.MIGRATE_TO, 0).toString());
    }
}
