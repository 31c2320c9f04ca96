package io.systole.random.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.guest.definition.DomainHosts.Call;
import io.systole.control.guest.definition.DomainHosts.Outcome;
import io.systole.control.guest.definition.DomainHosts.Reply;
import io.systole.model.NodeName;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;

/// The libvirt of one simulated host. It answers calls as the script `host.sh` does on a real one. `/srv` is shared storage.
public final class SimulatedLibvirt {
    private final SimulatedCluster cluster;
    private final SimulatedDefinitions definitions;
    private final SimulatedCopies copies;
    private final NodeName host;
    private final Set<String> defined = new HashSet<>();
    private final Set<String> autostarts = new HashSet<>();

    SimulatedLibvirt(
            SimulatedCluster cluster,
            SimulatedDefinitions definitions,
            SimulatedCopies copies,
            NodeName host) {
        this.cluster = cluster;
        this.definitions = definitions;
        this.copies = copies;
        this.host = host;
    }

    /// Gives libvirt its own definition, with autostart. That definition follows the guest's disks.
    void define(String vm) {
        defined.add(vm);
        autostarts.add(vm);
    }

    public boolean defines(String vm) {
        return defined.contains(vm);
    }

    public boolean autostarts(String vm) {
        return autostarts.contains(vm);
    }

    /// @param caller runs each step, so that a fault of the calling host can interrupt the call between two steps
    Reply answer(Call call, HostSteps caller) throws IOException {
        String subject = call.subject();
        copies.checkUp();
        return switch (call.verb()) {
            case READ_COPY ->
                    caller.take(
                            StepFault.Step.READ, () -> copies.read(SimulatedCopies.vm(subject)));
            case WRITE ->
                    copies.write(SimulatedCopies.vm(subject), call.text().split("\n", 3), caller);
            case LOCATE -> ok((subject.startsWith("/srv") ? "nfs4 " : "ext4 ") + subject);
            case LIST -> ok(list(call.text()));
            case DUMP, DUMP_LIVE -> caller.take(StepFault.Step.COMMAND, () -> dump(call));
            case VALIDATE, TRY_HOOK, TRY_STATE_DIRECTORY, INSTALL_HOOK, REDEFINE -> ok("");
            case SAVE_STATE ->
                    change(caller, () -> saveState(subject, SimulatedGuest.parse(call.text())));
            case UNDEFINE -> change(caller, () -> defined.remove(subject));
            case DISABLE_AUTOSTART -> change(caller, () -> autostarts.remove(subject));
            case READ, RESET_STATE, USE_SYSTOLE, CHECK ->
                    throw new IllegalArgumentException(call.verb() + " is not simulated");
        };
    }

    private Reply change(HostSteps caller, Runnable change) throws IOException {
        return caller.take(
                StepFault.Step.COMMAND,
                () -> {
                    copies.checkUp();
                    change.run();
                    return ok("");
                });
    }

    private void saveState(String vm, Definition definition) {
        if (runs(vm)) definitions.guest(vm).saveState(definition);
        else definitions.guest(vm).saveFirstState(definition);
    }

    private Reply dump(Call call) throws IOException {
        copies.checkUp();
        if (!runs(call.subject()) && !defines(call.subject()))
            throw new IOException("failed to get domain");
        SimulatedGuest guest = definitions.guest(call.subject());
        return ok(call.verb() == DomainHosts.Verb.DUMP ? guest.definition() : guest.live().text());
    }

    private String list(String files) {
        var lines = new ArrayList<String>();
        for (String vm : cluster.resources().vms()) {
            if (runs(vm) || defines(vm)) lines.add("DEFINED\t" + vm);
            if (runs(vm)) lines.add("RUNNING\t" + vm);
            if (autostarts(vm)) lines.add("AUTOSTART\t" + vm);
        }
        for (String file : files.lines().toList())
            copies.of(SimulatedCopies.vm(file))
                    .map(it -> Base64.getEncoder().encodeToString(it.text().getBytes(UTF_8)))
                    .ifPresent(it -> lines.add("NAMED\t\t" + file + "\t" + it));
        return String.join("\n", lines);
    }

    private boolean runs(String vm) {
        return cluster.running().runs(vm, host);
    }

    private static Reply ok(String text) {
        return new Reply(Outcome.OK, text);
    }
}
