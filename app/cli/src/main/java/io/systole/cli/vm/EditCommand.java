package io.systole.cli.vm;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Options.Flag;
import io.systole.cli.command.Options.Value;
import io.systole.cli.command.Options.Values;
import io.systole.cli.request.ChangeOptions;
import io.systole.cli.request.RequestExecution;
import io.systole.control.guest.definition.HostUse;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.request.lifecycle.StateOptions;
import io.systole.control.request.lifecycle.TargetHosts;
import io.systole.control.request.lifecycle.VmEditor;
import io.systole.control.request.lifecycle.VmFailure;
import io.systole.control.request.lifecycle.VmProcedure;
import io.systole.model.NodeName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// `systole edit`: changes the definition of a VM on all hosts, from an editor, a file or the running guest. With `--sync` it
/// only makes the copies equal. [VmEditor] does the work.
final class EditCommand extends VmCommand {
    private final TextEditor editor;
    private final Values<String> names =
            options.positionalList("0..*", "VM", "The VM. With --sync any number (default: all).");
    private final Value<Path> file =
            options.named("--file")
                    .value(Path.class, "FILE", "The new definition (default: open $EDITOR).");
    private final Flag sync =
            options.named("--sync")
                    .flag("Only make the hosts' copies equal, and let Systole manage them.");
    private final Flag fromGuest =
            options.named("--from-guest")
                    .flag(
                            "Keep what was changed in the running guest: disks, interfaces, memory and CPUs.");
    private final Value<String> from =
            options.named("--from")
                    .text("HOST", "Start from the copy on this host (default: the newest).");
    private final Flag force =
            options.named("--force")
                    .flag(
                            "Accept a disk that seems to be local, missing or outdated, a copy of the definition that is older than the current version, and another firmware for the saved UEFI variables.");
    private final Value<Path> stateDirectory = stateDirectoryOption();
    private final Flag resetTpm =
            options.named("--reset-tpm")
                    .flag(
                            "Give up the TPM state of a stopped VM. It gets a new TPM, without its keys.");
    private final Flag resetNvram =
            options.named("--reset-nvram")
                    .flag(
                            "Give up the UEFI variables of a stopped VM. It gets the firmware's defaults.");
    private final ChangeOptions change = new ChangeOptions(options);

    EditCommand(ClusterAccess access, TextEditor editor) {
        super(access);
        this.editor = editor;
        describe(
                "edit",
                "Change the definition of a VM on all hosts.",
                EXIT_CODES,
                "  systole edit web",
                "  systole edit web --file web.xml",
                "  systole edit web --from-guest",
                "  systole edit --sync");
    }

    @Override
    int run() throws InterruptedException {
        checkUsage();
        TargetHosts hosts = targetHosts();
        List<String> vms = hosts.guests().stream().map(Guest::resource).toList();
        for (String name : names.given()) known("VM of libvirt or Xen", name, vms);
        Optional<NodeName> source = from.given().map(it -> host(hosts.cluster, it));
        var edit = new VmEditor(hosts, names.given(), source, force.isGiven(), state());
        if (sync.isGiven()) return execute(hosts, edit.sync());
        if (fromGuest.isGiven()) return execute(hosts, edit.adoptFromGuest());
        if (file.given().isEmpty()) return editInEditor(hosts, edit);
        Path path = file.given().get();
        return execute(hosts, edit.replace(read(path), path.toString()));
    }

    private void checkUsage() {
        if (sync.isGiven() ? file.given().isPresent() : names.given().size() != 1)
            throw new Failure(Failure.USAGE, "Name one VM to edit, or use --sync without --file.");
        if (fromGuest.isGiven() && (sync.isGiven() || file.given().isPresent()))
            throw new Failure(
                    Failure.USAGE, "--from-guest can't be combined with --file or --sync.");
        if (!state().resets().isEmpty() && names.given().size() != 1)
            throw new Failure(Failure.USAGE, "Name the one VM whose state is to be reset.");
    }

    private StateOptions state() {
        var resets = new ArrayList<HostUse.Role>();
        if (resetTpm.isGiven()) resets.add(HostUse.Role.TPM_STATE);
        if (resetNvram.isGiven()) resets.add(HostUse.Role.NVRAM);
        return new StateOptions(
                absolute(stateDirectory), resets, fromGuest.isGiven(), UUID::randomUUID);
    }

    /// Opens the definition in the editor, and applies the result. After a failure, or with `--plan`, the edited file is
    /// kept.
    private int editInEditor(TargetHosts hosts, VmEditor edit) throws InterruptedException {
        String vm = names.given().getFirst();
        VmEditor.Draft draft = edit.draft();
        Path edited = editor.edit(draft.text(), vm, draft.extension());
        String kept =
                "Your version is in %s. To use it: systole edit %s --file %1$s"
                        .formatted(edited, vm);
        try {
            int exitCode =
                    execute(hosts, edit.replaceDraft(draft, read(edited), edited.toString()));
            if (change.plan.isGiven() || !edited.toFile().delete()) err().println(kept);
            return exitCode;
        } catch (VmFailure failure) {
            throw new VmFailure(failure.kind(), failure.getMessage() + "\n" + kept);
        } catch (Failure failure) {
            throw new Failure(failure.exitCode(), failure.getMessage() + "\n" + kept);
        }
    }

    private int execute(TargetHosts hosts, VmProcedure procedure) throws InterruptedException {
        return new RequestExecution(hosts.cluster, change, this).run(procedure);
    }
}
