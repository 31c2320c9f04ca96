package io.systole.random.simulation;

import io.systole.model.NodeName;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// One line of a [Script]: its kind in lower case with hyphens, then the arguments, such as `lose-power n1`.
record Event(Kind kind, List<String> arguments) {
    enum Kind {
        /// Time passes until the cluster is at rest.
        SETTLE,
        /// `MILLISECONDS`
        WAIT,
        /// `BEHAVIOR`: plants a defect, by switching that part of `continuity` off in the scheduler.
        WITHOUT,
        /// `RESOURCE NAME VALUE`: plants a defect, by which the scheduler alone sees this meta-attribute.
        MISREAD,
        /// Plants a defect, by which the history does not see that a host has left.
        OVERLOOK_LOSSES,
        /// The operator's daemon continues a request, if one is due. [#SETTLE] includes that.
        FOLLOW_UP,
        /// `OPERATION RESOURCE HOST OUTCOME`: the [Outcome] of the next such call that no earlier line has decided.
        NEXT,
        /// `HOST`
        DRAIN,
        /// `HOST`
        UNDRAIN,
        /// `VM HOST`
        MIGRATE,
        /// `RESOURCE HOST`
        BAN,
        /// `RESOURCE`
        UNMANAGE,
        /// Manages all resources, and ends all bans.
        RELEASE_ALL,
        /// `RESOURCE`
        CLEAN_UP,
        /// `VM PARAMETER VALUE`; a new `config` names another guest.
        SET_PARAMETER,
        /// `RESOURCE`
        CRASH,
        /// `VM`: `systoled` aborts its running migration, if it may.
        ABORT,
        /// `VM`: the same in the final pause. The abort is reported, and has no effect.
        ABORT_TOO_LATE,
        /// `VM HOST`: its XML goes missing there.
        REMOVE_XML,
        /// `VM HOST`
        RESTORE_XML,
        /// `RESOURCE HOST`: that host lacks its agent. The cluster learns it by a probe.
        REMOVE_AGENT,
        /// `HOST STORAGE [unreported]`: a guest outside the cluster begins to use that file system there. The last word plants a defect.
        START_FOREIGN_GUEST,
        END_FOREIGN_GUESTS,
        /// `MILLISECONDS`: from now on the hosts report their facts, so long after each change.
        REPORT_FACTS,
        /// `HOST`: its `systoled` hangs, and its facts stay as they are.
        FREEZE_FACTS,
        /// `VM`: it may migrate to an unfit host, as after `--force`.
        FORCE,
        /// `VM HOST`: someone starts a copy there.
        START_BY_HAND,
        /// `VM HOST`: someone ends the copy there.
        DESTROY,
        /// `VM`: it runs once, and the cluster knows where.
        EXPECT_CONTROL,
        /// `VM SCRIPT`: `packaged` gives it a check of its service; `guest` and `own` a `migration-check` with the packaged script or another.
        CHECK,
        /// `VM`: its service does not survive its next migration.
        LOSE_SERVICE,
        /// `VM`: its service does not answer from now on, also after a start.
        BREAK_SERVICE,
        /// From now on a migration takes ten minutes, and `systoled` supervises it.
        SUPERVISE,
        /// `VM HOST`: from now on each migration there fails.
        INCOMPATIBLE,
        /// `NAME=MEBIBYTES…`: from now on the hosts report this memory of hosts and VMs.
        MEASURE,
        /// `HOST`: its processor lacks a feature of the others, and all guests have their host's processor.
        OLD_PROCESSOR,
        /// Time passes until each VM has left its drained host, if it can.
        EXPECT_DRAINS,
        /// `status`, `doctor`, `audit` and `wait` must not contradict each other.
        COMPARE_VERDICTS,
        /// `RESOURCE`: it runs, but its monitors fail until it is restarted.
        SICKEN,
        /// `RESOURCE TIMEOUTS`: so many monitors of the healthy resource time out; with 0, one says "not running".
        FALSE_ALARM,
        /// `HOST`
        LOSE_POWER,
        /// `HOST`
        SHUT_DOWN,
        /// `HOST`
        KILL_CONTROLLER,
        BOOT_ALL,
        /// `HOST`
        BOOT,
        /// `RESOURCE MILLISECONDS [HOST]`: it and its users get no answer for so long, on that host or on all.
        HANG_STORAGE,
        /// `RESOURCE HOST MILLISECONDS`: the copy of DRBD there is behind for so long.
        RESYNC,
        /// `RESOURCE HOST MILLISECONDS`: the copy of DRBD there has no link for so long.
        DISCONNECT,
        /// The fixes of `doctor` are tried.
        FOLLOW_ADVICE,
        /// `systole shutdown`
        SHUT_DOWN_CLUSTER,
        CANCEL_SHUTDOWN,
        /// Time passes as for [#RECOVER]. Then what the last shutdown has stopped must run.
        EXPECT_RETURN,
        /// `NUMBER`: the cluster's `start-limit`.
        LIMIT_STARTS,
        /// Each VM must run where the cluster thinks, and no shutdown may be unfinished, unless a resource is failed or in doubt.
        EXPECT_SERVICE,
        /// Twenty minutes pass, in which the cluster must come to rest.
        RECOVER,
        /// `HOST`: if the status says that the cluster survives its loss, it breaks down for good.
        TRY_LOSS,
        /// `HOST`: it is drained, and all hosts that may be shut down according to the status are shut down.
        TRY_SHUTDOWN,
        /// Begins a script for a [DefinitionCluster]. Only such a script has the following events.
        MANAGE_DEFINITIONS,
        /// `DEFECT`: one of [PlantedHelper.Defect].
        PLANT,
        /// `VM`
        SNAPSHOT,
        /// `VM`
        COMMIT,
        /// `VM`: its pivot comes later, if ever.
        BEGIN_COPY,
        /// `VM`
        PIVOT,
        /// `VM`
        STOP_VM,
        /// `VM`
        START_VM,
        /// `VM`: it runs now, without an operator's help.
        EXPECT_RUNNING,
        /// `VM`: it writes to its TPM.
        CHANGE_STATE,
        /// `VM HOST`: `systole edit` is run there.
        EDIT,
        /// `VM HOST`: `systole edit --from-guest`.
        EDIT_FROM_GUEST,
        /// `VM HOST DIRECTORY`: `systole edit --sync --state-directory`.
        MOVE_STATE,
        /// `VM HOST`: `systole add`.
        ADD_VM,
        /// `VM HOST`: `systole remove`.
        REMOVE_VM,
        /// `VM HOST`: `systole remove --stop`.
        STOP_AND_REMOVE_VM,
        /// `VM`: if it is removed and runs, it becomes a domain with autostart that Systole has never seen.
        HAND_TO_LIBVIRT,
        /// `HOST`
        DELETE_DEFINITIONS,
        /// `HOST`
        BACK_UP_DEFINITIONS,
        /// `HOST`
        RESTORE_DEFINITIONS,
        /// `HOST STEP SKIPPED EFFECT MILLISECONDS`: a `StepFault`.
        FAULT,
        /// `HOST MILLISECONDS`: its `systoled` is down for so long.
        KILL_DAEMON,
        /// `HOST MILLISECONDS`: for so long its CIB is not the DC's, and its changes will be lost.
        DETACH_CIB,
        /// The faults end. Then each VM must run, and each host must have its current definition.
        EXPECT_CURRENT
    }

    static Event of(Kind kind, Object... arguments) {
        return new Event(kind, Arrays.stream(arguments).map(String::valueOf).toList());
    }

    static Event parse(String line) {
        List<String> words = List.of(line.strip().split(" +"));
        return new Event(constant(Kind.class, words.getFirst()), words.subList(1, words.size()));
    }

    static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String text(int index) {
        return arguments.get(index);
    }

    Duration duration(int index) {
        return Duration.ofMillis(Long.parseLong(text(index)));
    }

    NodeName host(int index) {
        return new NodeName(text(index));
    }

    @Override
    public String toString() {
        return String.join(" ", Stream.concat(Stream.of(word(kind)), arguments.stream()).toList());
    }
}
