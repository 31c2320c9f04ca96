package io.systole.simulated;

import io.systole.control.definition.Definition;
import io.systole.control.definition.DomainComparison;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The disk and the state of one simulated guest: a chain of images, and a TPM with its copy on shared storage. The guest numbers
/// its acknowledged writes, and writes after each boot and each change of its image. So a boot shows whether writes were lost.
public final class SimulatedGuest {
    /// What one boot of the guest has found.
    ///
    /// @param readAt when the agent has read the definition
    /// @param lastWrite the number of the latest write that the image has
    /// @param lostWrites whether the image lacks a later write
    /// @param state the number of the latest change that the restored TPM state has
    /// @param lostState whether a later change of the TPM state was never saved
    public record Boot(
            NodeName host,
            Instant readAt,
            String image,
            long lastWrite,
            boolean lostWrites,
            long state,
            boolean lostState) {}

    private final String name;
    private final Map<String, Long> lastWriteByImage = new HashMap<>();
    private final Map<String, String> backingFiles = new HashMap<>();
    private final List<Boot> boots = new ArrayList<>();
    private String image;
    private int cpus = 1;

    /// The number of the latest write.
    private long writes;

    /// The number of the latest change of the TPM state.
    private long stateChanges;

    /// The change that the TPM state on the host reflects.
    private long state;

    /// The change that the copy on shared storage reflects.
    private long savedState;

    /// Caches the result of [#live()].
    private @Nullable Definition live;

    SimulatedGuest(String name) {
        this.name = name;
        image = "/srv/" + name + ".0";
        writeTo(image);
    }

    /// Returns the image with the latest write.
    public String image() {
        return image;
    }

    public long writes() {
        return writes;
    }

    public long state() {
        return state;
    }

    public List<Boot> boots() {
        return List.copyOf(boots);
    }

    /// Takes an external snapshot: the guest continues on a new overlay of its image.
    public void snapshot() {
        String overlay = unusedImage();
        backingFiles.put(overlay, image);
        writeTo(overlay);
    }

    /// Merges the overlay into its backing file, if there is one.
    public void commit() {
        writeTo(backingFiles.getOrDefault(image, image));
    }

    /// Switches to a full copy of the chain.
    public void pivot() {
        writeTo(unusedImage());
    }

    /// Changes the guest's TPM state.
    public void changeState() {
        state = ++stateChanges;
    }

    private String unusedImage() {
        return "/srv/" + name + "." + lastWriteByImage.size();
    }

    private void writeTo(String next) {
        image = next;
        lastWriteByImage.put(next, ++writes);
        live = null;
    }

    boolean hasUnsavedState() {
        return state != savedState;
    }

    long saveState() {
        savedState = state;
        return state;
    }

    /// Boots from the image that the definition names, with the saved TPM state, and records what the guest finds.
    void boot(NodeName host, Definition definition, Instant readAt) {
        String named = image(definition);
        long lastWrite = lastWriteByImage.getOrDefault(named, 0L);
        boots.add(
                new Boot(
                        host,
                        readAt,
                        named,
                        lastWrite,
                        lastWrite < writes,
                        savedState,
                        hasUnsavedState()));
        state = savedState;
        cpus = definition.cpus();
        writeTo(named);
    }

    static String image(Definition definition) {
        return DomainComparison.images(definition).getFirst();
    }

    /// Returns the XML of the running domain, which lists the backing chain.
    Definition live() {
        if (live == null) live = parse(xml(cpus, image, chain(image)));
        return live;
    }

    private String chain(String top) {
        String below = backingFiles.get(top);
        return below == null
                ? ""
                : "<backingStore type='file'><source file='%s'/>%s</backingStore>"
                        .formatted(below, chain(below));
    }

    String definition(int definedCpus, String definedImage) {
        return xml(definedCpus, definedImage, "");
    }

    private String xml(int count, String top, String chain) {
        return """
        <domain type='kvm'>
          <name>%s</name>
          <memory unit='GiB'>1</memory>
          <vcpu>%d</vcpu>
          <devices>
            <disk type='file'><driver name='qemu' type='qcow2'/><source file='%s'/>%s<target dev='vda'/></disk>
          </devices>
        </domain>
        """
                .formatted(name, count, top, chain);
    }

    static Definition parse(String text) {
        return (Definition) Definition.parse(Definition.Kind.LIBVIRT, text);
    }
}
