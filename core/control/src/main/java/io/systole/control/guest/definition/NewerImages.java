package io.systole.control.guest.definition;

import io.systole.cib.status.OutdatedDisk;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Looks for an image that a guest has switched to without a trace in its definition: an overlay beside the defined image after a
/// snapshot, or one of its backing files after a commit. Either is changed later than the image that the guest has left.
///
/// That proves no switch, because somebody may have made a linked clone. So the result is never certain.
public final class NewerImages {
    /// The longest chain that is followed. A damaged one may be a circle.
    private static final int MAX_CHAIN = 200;

    /// The files of a host, by their paths without links.
    public interface Storage {
        /// Returns the path without links; empty unless it is a regular file.
        Optional<String> file(String path) throws IOException;

        /// Returns the regular files in the image's directory.
        List<String> beside(String image) throws IOException;

        Instant modified(String image) throws IOException;

        /// Returns the backing file of an image, if it is a regular file.
        Optional<String> backing(String image) throws IOException;
    }

    private final Storage storage;
    private final Collection<String> inUse;

    /// @param inUse the images that other definitions name. They are no overlays of a guest that has ended
    public NewerImages(Storage storage, Collection<String> inUse) {
        this.storage = storage;
        this.inUse = inUse;
    }

    public List<OutdatedDisk> of(Definition definition) throws IOException {
        var found = new ArrayList<OutdatedDisk>();
        for (DomainDisk disk : DomainDisk.in(definition).filter(DomainDisk::isExclusive).toList()) {
            Optional<String> image =
                    disk.image().startsWith("/") ? storage.file(disk.image()) : Optional.empty();
            if (image.isPresent())
                newest(image.get(), /* mayHaveBacking= */ !disk.format().equals("raw"))
                        .ifPresent(it ->
                                found.add(
                                        new OutdatedDisk(
                                                disk.target(),
                                                disk.image(),
                                                it,
                                                /* isCertain= */ false)));
        }
        return found;
    }

    /// @param mayHaveBacking false for a raw image, whose header is the guest's to write
    private Optional<String> newest(String image, boolean mayHaveBacking) throws IOException {
        var newer = new TreeMap<Instant, String>();
        List<String> below = mayHaveBacking ? backingChain(image) : List.of();
        Instant left = storage.modified(image);
        for (String it : below)
            if (storage.modified(it).isAfter(left)) newer.put(storage.modified(it), it);
        // The clock of a file system is coarse, so an overlay may have the very time of its image.
        for (String it : storage.beside(image))
            if (!it.equals(image)
                    && !inUse.contains(it)
                    && backingChain(it).contains(image)
                    && !storage.modified(it).isBefore(left)) newer.put(storage.modified(it), it);
        return Optional.ofNullable(newer.lastEntry()).map(Map.Entry::getValue);
    }

    private List<String> backingChain(String image) throws IOException {
        var chain = new ArrayList<String>();
        for (var next = storage.backing(image);
                next.isPresent() && chain.size() < MAX_CHAIN;
                next = storage.backing(next.get())) chain.add(next.get());
        return chain;
    }
}
