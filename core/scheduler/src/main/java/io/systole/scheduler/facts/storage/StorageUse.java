package io.systole.scheduler.facts.storage;

import io.systole.model.ForeignText;
import java.util.Set;

/// A VM, or a layer of storage, needs a storage resource on its own host. Both have the ids by which constraints refer to them.
///
/// @param isPromoted whether the storage must be promoted there
/// @param isOrdered whether mandatory orderings lead from the user to the storage
/// @param lacks the constraints whose absence is a danger
/// @param isContradicted whether the configuration starts the storage after its user, or keeps the two apart
public record StorageUse(
        String user,
        String storage,
        Evidence evidence,
        boolean isPromoted,
        boolean isOrdered,
        Set<Lack> lacks,
        boolean isContradicted) {
    /// The meta-attribute in which an administrator lists the storage of a resource, or says [#NONE]. Nothing is presumed then.
    public static final String SETTING = "uses-storage";

    public static final String NONE = "none";

    /// The meta-attribute in which `systoled` lists the storage that a VM's definition names, if a constraint is missing.
    public static final String NOTE = "systole-storage";

    /// Begins the id of a constraint that the scheduler has supplied.
    public static final String SUPPLIED = "#uses-";

    public static boolean isSupplied(String constraint) {
        return constraint.startsWith(SUPPLIED);
    }

    public enum Lack {
        ORDERING,
        /// The ordering waits only for the start.
        PROMOTION,
        COLOCATION
    }

    public sealed interface Evidence {
        record Parameter(String name, String value) implements Evidence {}

        record Definition() implements Evidence {}

        record Setting() implements Evidence {}

        /// The use is only presumed, because a constraint or group relates the two.
        record Constraint(String id) implements Evidence {}
    }

    public boolean isPresumed() {
        return evidence instanceof Evidence.Constraint;
    }

    /// Returns the evidence as a clause.
    public String describe() {
        return switch (evidence) {
            case Evidence.Parameter(var name, var value) ->
                    "%s has %s=%s, and so needs %s"
                            .formatted(user, name, ForeignText.plain(value), storage);
            case Evidence.Definition() -> "%s has a disk or file on %s".formatted(user, storage);
            case Evidence.Setting() -> "%s names %s in %s".formatted(user, storage, SETTING);
            case Evidence.Constraint(var id) ->
                    "%s seems to use %s, by the constraint '%s'".formatted(user, storage, id);
        };
    }
}
