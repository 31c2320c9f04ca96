package io.systole.cli.review;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.command.Failure;
import io.systole.cli.command.ProgressBar;
import io.systole.cli.files.CibFileSearch;
import io.systole.cli.files.CibFiles;
import io.systole.cli.files.SearchResult;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.past.review.SavedInput;
import io.systole.model.Limits;
import io.systole.model.NaturalOrder;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads the saved scheduler inputs in directories and archives in chronological order, for `systole review`. The numbers in file
/// names wrap around, and copied files lose their dates. So a first pass reads the beginning of each file and sorts the files; a
/// second pass reads each file completely.
final class InputFiles {
    /// How many bytes of compressed files from archives are kept in memory. A larger archive is processed in batches of this
    /// size, and is read again for each batch.
    static final int HELD_BYTES = 32_000_000;

    /// The number of inputs between explicit garbage collections. Otherwise the serial collector lets old CIBs fill the whole
    /// heap.
    private static final int GC_INTERVAL = 200;

    private static final int PROGRESS_INTERVAL = 20;

    /// The location and the sort keys of one file.
    ///
    /// @param source the command-line argument in which it was found
    /// @param heldSize its size in bytes if it is an archive member; 0 for a file that can be opened by its name
    /// @param at empty for a CIB that is not a saved scheduler input
    private record Head(
            Path source, String name, int heldSize, Optional<Instant> at, CibVersion version) {}

    /// The result of a worker thread: a value, or the problems that prevented it.
    private record Read<T>(Optional<T> value, List<InputProblem> flaws) {
        static <T> Read<T> of(T value) {
            return new Read<>(Optional.of(value), List.of());
        }

        static <T> Read<T> damaged(String name, String why) {
            return new Read<>(Optional.empty(), List.of(InputProblem.damaged(name, why)));
        }

        <U> Read<U> then(Function<T, Read<U>> next) {
            return value.map(next).orElseGet(() -> new Read<>(Optional.empty(), flaws));
        }
    }

    private final Limits limits = Limits.ofDocuments(Runtime.getRuntime().maxMemory());
    private final List<Head> inputs = new ArrayList<>();

    /// The CIBs that are not saved inputs.
    private final List<Head> others = new ArrayList<>();

    private final Map<String, SearchResult.Text> cachedMembers = new HashMap<>();

    /// The limit for `cachedMembers`, in bytes; see [#HELD_BYTES].
    private final int mostHeld;

    private final Consumer<InputProblem> problems;
    private final ProgressBar progress;

    /// The size of all archive members that the first pass has seen so far.
    private long memberBytes;

    InputFiles(
            List<Path> sources,
            int mostHeld,
            Consumer<InputProblem> problems,
            ProgressBar progress) {
        this.mostHeld = mostHeld;
        this.problems = problems;
        this.progress = progress;
        try (var work =
                new OrderedExecutor<Read<Head>>(read -> unwrap(read).ifPresent(this::addHead))) {
            for (Path source : sources)
                new CibFileSearch(
                                limits,
                                /* wanted= */ _ -> true,
                                found -> work.add(headTask(source, found)))
                        .leavingInputsCompressed()
                        .search(source);
            work.finish();
        }
        inputs.sort(
                Comparator.comparing((Head it) -> it.at().orElseThrow())
                        .thenComparing(Head::version)
                        .thenComparing(Head::name, NaturalOrder.INSTANCE));
    }

    /// Passes each input to the reader in chronological order. Copies of an input are adjacent.
    void forEach(Consumer<SavedInput> reader) {
        try (var work =
                new OrderedExecutor<Read<SavedInput>>(read -> unwrap(read).ifPresent(reader))) {
            for (int done = 0; done < inputs.size(); done++) {
                work.add(readTask(inputs.subList(done, inputs.size())));
                if (done % PROGRESS_INTERVAL == 0) progress.show(done, inputs.size(), "inputs");
                if ((done + 1) % GC_INTERVAL == 0) System.gc();
            }
            work.finish();
        }
    }

    /// Returns the newest CIB that is not a saved input, such as the `cib.xml` of a report, if it is newer than `last`.
    /// Such a CIB shows whether the last plan was carried out. It must come from a running cluster: one with a DC and a
    /// host online. Its time is raised to that of `last` if necessary, to keep the chronological order.
    Optional<SavedInput> after(SavedInput last) {
        return others.stream()
                .filter(it -> it.version().compareTo(CibVersion.of(last.document())) > 0)
                .sorted(Comparator.comparing(Head::version).reversed())
                .flatMap(head -> unwrap(readTask(List.of(head)).get()).stream())
                .filter(it ->
                        CibValues.dc(it.document()).isPresent()
                                && CibValues.isAnyHostOnline(it.document()))
                .findFirst()
                .map(it ->
                        new SavedInput(
                                it.name(),
                                it.at().isAfter(last.at()) ? it.at() : last.at(),
                                it.document()));
    }

    /// Reports the problems of a worker's result, and returns its value.
    private <T> Optional<T> unwrap(Read<T> read) {
        read.flaws().forEach(problems);
        return read.value();
    }

    private void addHead(Head head) {
        if (head.at().isPresent()) inputs.add(head);
        else others.add(head);
        if (inputs.size() % PROGRESS_INTERVAL == 0)
            progress.show("Looking for inputs: " + inputs.size());
    }

    /// Returns the task that reads the file's sort keys in the first pass. Archive members are cached for the second pass
    /// for as long as they fit.
    private Supplier<Read<Head>> headTask(Path source, SearchResult found) {
        if (found instanceof SearchResult.Unreadable(var name, var why))
            return () -> Read.damaged(name, why);
        var file = (SearchResult.Text) found;
        int size = new File(file.name()).isFile() ? 0 : file.bytes().length;
        memberBytes += size;
        if (size > 0 && memberBytes <= mostHeld) cachedMembers.put(file.name(), file);
        return () ->
                rootElement(file)
                        .then(root ->
                                Read.of(
                                        new Head(
                                                source,
                                                file.name(),
                                                size,
                                                savedAt(file, root),
                                                CibVersion.of(root))));
    }

    /// Returns when the input was saved. Old versions of Pacemaker don't record that, so the last operation's time stands in.
    private Optional<Instant> savedAt(SearchResult.Text file, Element root) {
        var noted = time(root, "execution-date");
        if (noted.isPresent() || !CibFileSearch.isSavedInput(file.name())) return noted;
        return Optional.of(
                document(file).value().map(InputFiles::lastOperation).orElse(Instant.EPOCH));
    }

    /// Returns the root element for its attributes. The whole file is parsed only if its beginning does not show a `cib`
    /// tag.
    private Read<Element> rootElement(SearchResult.Text file) {
        var head =
                unpacked(
                                file.name(),
                                search ->
                                        search.onlyBeginnings()
                                                .search(
                                                        new ByteArrayInputStream(file.bytes()),
                                                        file.name()))
                        .value()
                        .flatMap(text -> XmlTreeReader.head(new ByteArrayInputStream(text.bytes())))
                        .filter(root -> root.is("cib"));
        return head.map(Read::of).orElseGet(() -> document(file));
    }

    /// Returns the task that reads a whole file in the second pass. If the file is an archive member that is not cached,
    /// the next batch is loaded first.
    ///
    /// @param next the file to be read, and those that follow it
    private Supplier<Read<SavedInput>> readTask(List<Head> next) {
        Head head = next.getFirst();
        if (head.heldSize() > 0 && !cachedMembers.containsKey(head.name())) cacheBatch(next);
        SearchResult.Text file = cachedMembers.get(head.name());
        return () -> {
            Read<Element> read =
                    file != null
                            ? document(file)
                            : unpacked(head.name(), search -> search.search(Path.of(head.name())))
                                    .then(this::parsed);
            return read.then(root -> {
                Instant at = head.at().orElseGet(() -> lastOperation(root));
                return Read.of(new SavedInput(head.name(), at, root));
            });
        };
    }

    /// Loads the next batch of archive members into memory, in place of the previous batch.
    private void cacheBatch(List<Head> next) {
        cachedMembers.clear();
        var names = new HashSet<String>();
        var sources = new LinkedHashSet<Path>();
        long bytes = 0;
        for (Head head : next) {
            if (bytes > mostHeld) break;
            if (head.heldSize() == 0) continue;
            bytes += head.heldSize();
            names.add(head.name());
            sources.add(head.source());
        }
        // Only the saved inputs of other batches are skipped: any other file may be an archive that
        // contains a wanted one.
        var search =
                new CibFileSearch(
                        limits,
                        name -> names.contains(name) || !CibFileSearch.isSavedInput(name),
                        found -> {
                            if (found instanceof SearchResult.Text file
                                    && names.contains(file.name()))
                                cachedMembers.put(file.name(), file);
                        });
        sources.forEach(search.leavingInputsCompressed()::search);
    }

    /// Decompresses and parses a file that is in memory.
    private Read<Element> document(SearchResult.Text file) {
        return unpacked(
                        file.name(),
                        search ->
                                search.search(new ByteArrayInputStream(file.bytes()), file.name()))
                .then(this::parsed);
    }

    /// Decompresses a single file, which `how` passes to a search. The filter `wanted` applies only to the members of an
    /// archive or directory, so rejecting all of them leaves just the file itself.
    private Read<SearchResult.Text> unpacked(String name, Consumer<CibFileSearch> how) {
        var found = new ArrayList<SearchResult>();
        how.accept(new CibFileSearch(limits, /* wanted= */ _ -> false, found::add));
        if (found.isEmpty()) return Read.damaged(name, "it contains no CIB");
        return switch (found.getFirst()) {
            case SearchResult.Text text ->
                    text.bytes().length == 0 ? Read.damaged(name, "it is empty") : Read.of(text);
            case SearchResult.Unreadable(_, var why) -> Read.damaged(name, why);
        };
    }

    private Read<Element> parsed(SearchResult.Text text) {
        try {
            return Read.of(
                    NodeWriteLog.applied(
                            CibFiles.parse(text, limits, new PrintWriter(Writer.nullWriter()))));
        } catch (Failure refused) {
            return new Read<>(
                    Optional.empty(),
                    List.of(
                            new InputProblem(
                                    InputProblem.Kind.DAMAGED,
                                    String.valueOf(refused.getMessage())
                                            .replaceAll("\\s*\n\\s*", " "))));
        }
    }

    private static Instant lastOperation(Element document) {
        return document.selfAndDescendants()
                .flatMap(it -> time(it, "last-rc-change").stream())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    private static Optional<Instant> time(Element element, String attribute) {
        return element.attribute(attribute)
                .filter(it -> it.matches("\\d{1,11}"))
                .map(it -> Instant.ofEpochSecond(Long.parseLong(it)));
    }
}
