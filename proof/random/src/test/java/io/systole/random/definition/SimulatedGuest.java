package io.systole.random.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.control.guest.definition.Definition;
import io.systole.control.guest.definition.DomainComparison;
import io.systole.control.guest.definition.NewerImages;
import io.systole.control.guest.definition.StateCopy;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The disk and the state of one simulated guest: a chain of images, and a TPM with its copy on shared storage. The guest numbers
/// its acknowledged writes, and writes after each boot and each change of its image. So a boot shows whether writes were lost.
public final class SimulatedGuest implements NewerImages.Storage {
    /// What one boot of the guest has found.
    ///
    /// @param readAt when the agent has read the definition
    /// @param lastWrite the number of the latest write that the image has
    /// @param lostWrites whether the image lacks a later write
    /// @param isRelated whether the image with that write is an overlay of it, or one of its backing files
    /// @param state the number of the latest change that the restored TPM state has
    /// @param lostState whether a later change of the TPM state was never saved
    public record Boot(
            NodeName host,
            Instant readAt,
            String image,
            long lastWrite,
            boolean lostWrites,
            boolean isRelated,
            long state,
            boolean lostState) {}

    private final String name;
    private final Map<String, Long> lastWriteByImage = new HashMap<>();
    private final Map<String, String> backingFiles = new HashMap<>();
    private final List<Boot> boots = new ArrayList<>();
    private String image;
    private Optional<String> destination = Optional.empty();
    private int cpus = 1;

    /// The number of the latest write.
    private long writes;

    /// The number of the latest change of the TPM state.
    private long stateChanges;

    /// The change that the TPM state on the host reflects.
    private long state;

    /// By state directory, the change that the copy there reflects.
    private final Map<String, Long> savedStates = new HashMap<>(Map.of("/srv/state", 0L));

    /// The state directory in the metadata of the running domain.
    private Optional<String> stateDirectory = Optional.of("/srv/state");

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

    /// Begins a full copy of the chain. The job lasts until the guest switches its image, or ends.
    public void beginCopy() {
        destination = Optional.of(unusedImage());
        live = null;
    }

    /// Switches to a full copy of the chain.
    public void pivot() {
        writeTo(destination.orElseGet(this::unusedImage));
    }

    /// Changes the guest's TPM state.
    public void changeState() {
        state = ++stateChanges;
    }

    @Override
    public Optional<String> file(String path) {
        return Optional.of(path).filter(lastWriteByImage::containsKey);
    }

    @Override
    public List<String> beside(String path) {
        return lastWriteByImage.keySet().stream().sorted().toList();
    }

    @Override
    public Instant modified(String path) {
        return Instant.ofEpochSecond(lastWriteByImage.getOrDefault(path, 0L));
    }

    @Override
    public Optional<String> backing(String path) {
        return Optional.ofNullable(backingFiles.get(path));
    }

    private String unusedImage() {
        return "/srv/" + name + "." + lastWriteByImage.size();
    }

    private void writeTo(String next) {
        image = next;
        destination = Optional.empty();
        lastWriteByImage.put(next, ++writes);
        live = null;
    }

    private static Optional<String> stateDirectory(Definition definition) {
        return definition.stateCopy().map(StateCopy::directory);
    }

    /// Whether `systoled` has something to save for this definition. It creates no directory.
    boolean hasUnsavedState(Definition definition) {
        return stateDirectory(definition)
                .map(savedStates::get)
                .filter(it -> it != state || !stateDirectory.equals(stateDirectory(definition)))
                .isPresent();
    }

    /// Saves the state where the definition says, and notes that place in the running domain.
    long saveState(Definition definition) {
        stateDirectory = stateDirectory(definition);
        live = null;
        release();
        return state;
    }

    /// Saves the state as libvirt's hook does.
    void release() {
        stateDirectory.ifPresent(it -> savedStates.put(it, state));
    }

    /// Saves the state of a stopped guest, unless it has a copy there.
    void saveFirstState(Definition definition) {
        if (stateDirectory(definition).map(savedStates::get).isEmpty()) saveState(definition);
    }

    void forgetSavedState() {
        savedStates.clear();
        stateDirectory = Optional.empty();
        live = null;
    }

    /// Boots from the image that the definition names, with the saved TPM state, and records what the guest finds.
    void boot(NodeName host, Definition definition, Instant readAt) {
        String named = image(definition);
        stateDirectory = stateDirectory(definition);
        // Without a copy, the TPM is blank.
        long savedState = stateDirectory.map(savedStates::get).orElse(-1L);
        long lastWrite = lastWriteByImage.getOrDefault(named, 0L);
        boots.add(
                new Boot(
                        host,
                        readAt,
                        named,
                        lastWrite,
                        lastWrite < writes,
                        chain(image).contains("'" + named + "'")
                                || chain(named).contains("'" + image + "'"),
                        savedState,
                        savedState != state));
        state = savedState;
        cpus = definition.cpus();
        writeTo(named);
    }

    static String image(Definition definition) {
        return DomainComparison.images(definition).getFirst();
    }

    /// Returns the XML of the running domain, which lists the backing chain.
    Definition live() {
        if (live == null)
            live =
                    parse(
                            xml(
                                    chain(image)
                                            + destination
                                                    .map(
                                                            "<mirror type='file'><source file='%s'/></mirror>"
                                                                    ::formatted)
                                                    .orElse("")));
        return live;
    }

    private String chain(String top) {
        String below = backingFiles.get(top);
        return below == null
                ? ""
                : "<backingStore type='file'><source file='%s'/>%s</backingStore>"
                        .formatted(below, chain(below));
    }

    /// Returns a definition with the latest image and state.
    String definition() {
        return xml("");
    }

    private String xml(String chain) {
        String uuid = UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
        String metadata =
                stateDirectory
                        .map(it ->
                                "<systole:state xmlns:systole='%s' directory='%s' nvram='no' uuid='%s'/>"
                                        .formatted(StateCopy.NAMESPACE, it, uuid))
                        .orElse("");
        return """
        <domain type='kvm'>
          <name>%s</name>
          <uuid>%s</uuid>
          <metadata>%s</metadata>
          <memory unit='GiB'>1</memory>
          <vcpu>%d</vcpu>
          <devices>
            <disk type='file'><driver name='qemu' type='qcow2'/><source file='%s'/>%s<target dev='vda'/></disk>
            <tpm model='tpm-crb'><backend type='emulator' version='2.0' persistent_state='yes'/></tpm>
          </devices>
        </domain>
        """
                .formatted(name, uuid, metadata, cpus, image, chain);
    }

    static Definition parse(String text) {
        return (Definition) Definition.parse(Definition.Kind.LIBVIRT, text);
    }
}
