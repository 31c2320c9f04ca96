package io.systole.random.definition;

import io.systole.cib.status.OutdatedDisk;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.Progress;
import io.systole.control.request.change.RemoveVm;
import io.systole.control.request.change.Request;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.execution.RequestSubmission;
import io.systole.control.request.execution.RequestSubmission.Checked;
import io.systole.control.request.lifecycle.StateOptions;
import io.systole.control.request.lifecycle.TargetHosts;
import io.systole.control.request.lifecycle.VmEditor;
import io.systole.control.request.lifecycle.VmFailure;
import io.systole.control.request.lifecycle.VmImporter;
import io.systole.control.request.lifecycle.VmProcedure;
import io.systole.control.request.lifecycle.VmRemoval;
import io.systole.control.text.output.ProgressWatcher;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// An operator who runs the real `add`, `edit` and `remove` on one simulated host, with `--yes`. A command that fails is given up.
///
/// @param log receives how each command ends
public record SimulatedOperator(
        CommandConnection connection,
        DomainHosts domainHosts,
        SimulatedDefinitions definitions,
        Consumer<String> log) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String FILE = "/root/new.xml";

    /// Changes the number of CPUs in the editor. If the VM is down for an outdated disk, this also puts in the image that the
    /// note names.
    public void edit(String vm) {
        run(cluster -> {
            VmEditor editor = editor(cluster, vm, Optional.empty());
            VmEditor.Draft draft;
            try {
                draft = editor.draft();
            } catch (VmFailure failure) {
                if (failure.kind() != VmFailure.Kind.BLOCKED
                        && failure.kind() != VmFailure.Kind.NOT_FOUND) throw failure;
                return rewrite(cluster, vm);
            }
            Definition former = SimulatedGuest.parse(draft.text());
            // The number cycles through 1, 2 and 3, so each edit changes it.
            String text =
                    draft.text()
                            .replace("<vcpu>" + former.cpus(), "<vcpu>" + (former.cpus() % 3 + 1));
            if (ActiveOnHost.hosts(cluster.document(), vm).isEmpty())
                for (OutdatedDisk disk : DefinitionNotes.of(cluster.document(), vm).outdatedDisks())
                    text = text.replace(SimulatedGuest.image(former) + "'", disk.used() + "'");
            return editor.replaceDraft(draft, text, FILE);
        });
    }

    /// Without an authoritative copy, the operator writes a new definition with the latest image, and tries `--force` with each
    /// `--from`.
    private VmProcedure rewrite(OperatedCluster cluster, String vm) {
        var hosts = new TargetHosts(cluster, domainHosts);
        for (NodeName host : cluster.snapshot().hosts())
            try {
                return new VmEditor(
                                hosts,
                                List.of(vm),
                                Optional.of(host),
                                /* isForced= */ true,
                                state(Optional.empty()))
                        .replace(definitions.guest(vm).definition(), FILE);
            } catch (VmFailure failure) {
                log.accept(failure.getMessage());
            }
        throw VmFailure.usage("No host's copy can be replaced.");
    }

    public void moveState(String vm, String directory) {
        run(cluster -> editor(cluster, vm, Optional.of(directory)).sync());
    }

    public void adoptFromGuest(String vm) {
        run(cluster -> editor(cluster, vm, Optional.empty()).adoptFromGuest());
    }

    private VmEditor editor(OperatedCluster cluster, String vm, Optional<String> directory) {
        return new VmEditor(
                new TargetHosts(cluster, domainHosts),
                List.of(vm),
                /* from= */ Optional.empty(),
                /* isForced= */ false,
                state(directory));
    }

    private static StateOptions state(Optional<String> directory) {
        return new StateOptions(
                directory, /* resets= */ List.of(), /* takesGuest= */ false, () -> new UUID(0, 0));
    }

    /// Adds the domain or, if no host knows it, a file with its latest image.
    public void add(String vm) {
        var choices =
                new VmImporter.Choices(
                        /* id= */ Optional.empty(),
                        Optional.of(SimulatedCopies.DIRECTORY),
                        state(Optional.empty()),
                        /* parameters= */ Map.of(),
                        /* isStopped= */ false,
                        /* isForced= */ false);
        run(cluster -> {
            var hosts = new TargetHosts(cluster, domainHosts);
            try {
                return VmImporter.ofDomains(hosts, choices, List.of(vm));
            } catch (VmFailure failure) {
                if (failure.kind() != VmFailure.Kind.NOT_FOUND) throw failure;
                return VmImporter.ofFile(
                        hosts, choices, definitions.guest(vm).definition(), FILE, FILE);
            }
        });
    }

    public void remove(String vm, boolean isStopping) {
        var request = new RemoveVm(vm, isStopping);
        run(cluster ->
                new VmProcedure(
                        request,
                        () -> {},
                        () ->
                                new VmRemoval(cluster, request)
                                        .complete(watcher(cluster)::until, deadline())));
    }

    private void run(Function<OperatedCluster, VmProcedure> command) {
        connection
                .steps()
                .start(() -> {
                    OperatedCluster cluster = connection.open();
                    try {
                        execute(cluster, command.apply(cluster));
                        log.accept("The command has succeeded.");
                    } catch (VmFailure failure) {
                        log.accept(failure.getMessage());
                    } catch (InterruptedException impossible) {
                        throw new IllegalStateException(impossible);
                    }
                });
    }

    /// Does what the command line does with any request.
    private void execute(OperatedCluster cluster, VmProcedure procedure)
            throws InterruptedException {
        Request request = procedure.request();
        cluster.setPatience(goal -> await(cluster, goal));
        if (request.objection(cluster.document()).isEmpty()) {
            if (!await(cluster, request::ready))
                throw new VmFailure(VmFailure.Kind.TIMEOUT, "Timed out.");
            var rejection =
                    RequestSubmission.submit(
                            cluster, request, Optional.empty(), new Consent(procedure));
            if (rejection.isPresent())
                throw new VmFailure(VmFailure.Kind.BLOCKED, rejection.get().toString());
        }
        procedure.afterChange().run();
    }

    private boolean await(OperatedCluster cluster, Function<ClusterView, Progress> goal) {
        try {
            return !(watcher(cluster).until(goal, deadline()) instanceof Progress.UnderWay);
        } catch (InterruptedException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static ProgressWatcher watcher(OperatedCluster cluster) {
        return new ProgressWatcher(cluster, _ -> {});
    }

    private Instant deadline() {
        return connection.instant().plus(TIMEOUT);
    }

    private record Consent(VmProcedure procedure) implements RequestSubmission.Requester {
        @Override
        public Checked plan(Supplier<Checked> planning) {
            return planning.get();
        }

        @Override
        public boolean getConsent(ChangePlan plan, List<String> interrupted, List<String> dangers)
                throws InterruptedException {
            procedure.beforeChange().run();
            return false;
        }

        @Override
        public boolean isForced() {
            return false;
        }
    }
}
