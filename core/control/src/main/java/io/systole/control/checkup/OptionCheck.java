package io.systole.control.checkup;

import io.systole.control.CibDocument;
import io.systole.model.LenientParser;
import java.util.Locale;
import java.util.function.Consumer;

/// Cluster options that hurt one day.
final class OptionCheck {
    private OptionCheck() {}

    static void examine(Examined cluster, Consumer<Finding> found) {
        if (isTrue(cluster, "maintenance-mode")
                && UnfinishedExchange.in(cluster.document()).isEmpty())
            found.accept(
                    Finding.danger(
                            "The whole cluster is in maintenance mode.",
                            "It only observes: nothing that fails is started again.",
                            delete("maintenance-mode")));
        if (isTrue(cluster, "stop-all-resources"))
            found.accept(
                    Finding.danger(
                            "The option stop-all-resources is set.",
                            "It keeps everything stopped.",
                            delete("stop-all-resources")));
        String quorum =
                CibDocument.option(cluster.document(), "no-quorum-policy")
                        .orElse("stop")
                        .toLowerCase(Locale.ROOT);
        if (quorum.equals("ignore"))
            found.accept(
                    Finding.danger(
                            "The cluster ignores the loss of its quorum.",
                            "When the network splits, each part starts the VMs of the other.",
                            set("no-quorum-policy", "freeze")));
        else if (!quorum.equals("freeze") && cluster.status().hosts().size() > 2)
            found.accept(
                    Finding.advice(
                            "VMs are stopped when the cluster loses its quorum (no-quorum-policy=%s)."
                                    .formatted(quorum),
                            "With freeze, those on the hosts that are left go on.",
                            set("no-quorum-policy", "freeze")));
    }

    private static boolean isTrue(Examined cluster, String name) {
        return CibDocument.option(cluster.document(), name)
                .filter(LenientParser::isTrue)
                .isPresent();
    }

    private static String set(String name, String value) {
        return "crm_attribute --type crm_config --name %s --update %s".formatted(name, value);
    }

    private static String delete(String name) {
        return "crm_attribute --type crm_config --name %s --delete".formatted(name);
    }
}
