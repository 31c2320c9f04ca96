package io.systole.pacemaker.journal;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.patch.Patch;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.cluster.secret.CibMasking;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.JournalEntry;
import io.systole.control.past.history.PastCibs;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.DataFormatException;

/// Reads past CIBs from the files of a [Journal], even while it is being written. A file is a series of [Frame]s, each
/// with a whole CIB or with a patch to the CIB before.
public final class JournalReader implements PastCibs {
    private final JournalFiles files;

    public JournalReader(Path directory) {
        files = new JournalFiles(directory);
    }

    /// Returns the CIB as it was at a moment, or empty if the journal begins later.
    @Override
    public Optional<JournalEntry> at(Instant moment) throws IOException {
        for (Path file : files.all().headMap(moment, true).descendingMap().values()) {
            var last = new Last(moment);
            read(file, last);
            if (last.entry.isPresent()) return last.entry;
        }
        return Optional.empty();
    }

    /// Passes the reader the CIB as it was at `from`, and then after each change up to `until`.
    @Override
    public void between(Instant from, Instant until, Consumer<JournalEntry> reader)
            throws IOException {
        at(from).ifPresent(reader);
        for (Path file : files.between(from, until).values())
            read(
                    file,
                    entry -> {
                        if (entry.at().isAfter(from) && !entry.at().isAfter(until))
                            reader.accept(entry);
                    });
    }

    /// Returns the periods whose changes this journal has missed, the oldest first.
    public List<JournalGap> gaps() throws IOException {
        var gaps = new ArrayList<JournalGap>();
        Optional<Frame> before = Optional.empty();
        for (Path file : files.all().values()) {
            for (Frame frame : Frame.all(Files.readAllBytes(file))) {
                before.flatMap(it -> JournalGap.between(it, frame)).ifPresent(gaps::add);
                before = Optional.of(frame);
            }
        }
        return gaps;
    }

    /// Returns the periods to request from other hosts: the gaps, and the time between `from` and the start of this journal.
    public List<JournalGap> unknownSince(Instant from) throws IOException {
        var unknown = new ArrayList<>(gaps());
        for (Path file : files.all().values()) {
            List<Frame> frames = Frame.all(Files.readAllBytes(file));
            if (frames.isEmpty()) continue;
            Frame first = frames.getFirst();
            if (first.at().isAfter(from))
                unknown.add(
                        new JournalGap(from, new CibVersion(0, 0, 0), first.at(), first.version()));
            break;
        }
        return unknown;
    }

    /// Writes the frames for a period, in the form that [JournalCopy] reads.
    @Override
    public void copy(Instant from, Instant until, Disclosure disclosure, OutputStream to)
            throws IOException {
        if (disclosure == Disclosure.MASKED) {
            copyMasked(from, until, to);
            return;
        }
        for (Path file : files.between(from, until).values())
            for (Frame frame : Frame.all(Files.readAllBytes(file))) to.write(frame.bytes().array());
    }

    /// Writes only whole CIBs, because a patch does not show which of its values are secret.
    private void copyMasked(Instant from, Instant until, OutputStream to) throws IOException {
        var entries = new ArrayList<JournalEntry>();
        between(from, until, entries::add);
        try (var compressor = new JournalCompressor()) {
            for (JournalEntry entry : entries) {
                String text = CibWriter.write(CibMasking.of(entry.update().document(), entry.at()));
                to.write(
                        new Frame(
                                        entry.at(),
                                        entry.update().version(),
                                        /* isWhole= */ true,
                                        compressor.compress(text, /* isFirst= */ true))
                                .bytes()
                                .array());
            }
        }
    }

    /// Keeps the last entry that is not later than the moment.
    static final class Last implements Consumer<JournalEntry> {
        private final Instant moment;
        Optional<JournalEntry> entry = Optional.empty();

        Last(Instant moment) {
            this.moment = moment;
        }

        @Override
        public void accept(JournalEntry next) {
            if (!next.at().isAfter(moment)) entry = Optional.of(next);
        }
    }

    private static void read(Path file, Consumer<JournalEntry> reader) throws IOException {
        read(Frame.all(Files.readAllBytes(file)), file.toString(), reader);
    }

    /// Passes the reader the CIB after each frame.
    ///
    /// @param file the name of the source, for error messages
    static void read(List<Frame> frames, String file, Consumer<JournalEntry> reader)
            throws IOException {
        try (var compressor = new JournalCompressor()) {
            Optional<Element> document = Optional.empty();
            for (Frame frame : frames) {
                Element written =
                        parsed(compressor.decompress(frame.compressed(), frame.isWhole()), file);
                Optional<CibUpdate> update =
                        frame.isWhole()
                                ? Optional.of(new CibUpdate(written, Optional.empty()))
                                : document.flatMap(it -> patched(it, written));
                document = update.map(CibUpdate::document);
                update.map(it ->
                                new CibUpdate(
                                        NodeWriteLog.appliedAndMarked(it.document()), it.patch()))
                        .ifPresent(it -> reader.accept(new JournalEntry(frame.at(), it)));
            }
        } catch (DataFormatException broken) {
            throw new IOException(file + " can't be decompressed", broken);
        }
    }

    /// Returns empty if the patch does not apply. The state is then unknown until the next whole CIB.
    private static Optional<CibUpdate> patched(Element document, Element diff) {
        return Patch.read(diff)
                .flatMap(patch ->
                        patch.applyTo(document) instanceof Patch.Result.Patched(Element result)
                                ? Optional.of(new CibUpdate(result, Optional.of(patch)))
                                : Optional.empty());
    }

    private static Element parsed(String text, String file) throws IOException {
        return XmlTreeReader.parseWithComments(new StringReader(text), file)
                .orElseThrow(problem -> new IOException(problem.toString()));
    }
}
