package io.systole.control.checkup;

import io.systole.control.DomainTrouble;
import java.util.function.Consumer;

/// What failed migrations have left in the hypervisors.
final class DomainCheck {
    private DomainCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        for (DomainTrouble it : cluster.status().troubles())
            found.accept(
                    switch (it.kind()) {
                        case SUSPENDED ->
                                Finding.danger(it.what(), it.remedy() + ":", it.command());
                        case LEFTOVER ->
                                Finding.warning(it.what(), it.remedy() + ":", it.command());
                    });
    }
}
