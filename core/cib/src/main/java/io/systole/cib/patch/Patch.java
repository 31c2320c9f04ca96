package io.systole.cib.patch;

import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The difference between two versions of a CIB, as Pacemaker writes it: a `diff` of format 2.
///
/// Positions count comments as children, so the CIB must be read with its comments.
///
/// @param source the version it can be applied to
/// @param target the version it leads to
/// @param diff   the element it was read from
public record Patch(CibVersion source, CibVersion target, Element diff) {
    public sealed interface Result {
        record Patched(Element document) implements Result {}

        record Mismatch(String reason) implements Result {}
    }

    /// An element to insert after all other changes have been made.
    private record Insertion(PatchedElement parent, int position, PatchedElement element) {}

    /// Reads a patch. Empty if the element is not a patch, or has an unknown format.
    public static Optional<Patch> read(Element diff) {
        if (!diff.is("diff") || !diff.attribute("format", "").equals("2")) return Optional.empty();
        var source = diff.grandchild("version", "source");
        var target = diff.grandchild("version", "target");
        if (source.isEmpty() || target.isEmpty()) return Optional.empty();
        return Optional.of(
                new Patch(CibVersion.of(source.get()), CibVersion.of(target.get()), diff));
    }

    /// Applies the patch to a CIB. Comparing the versions is up to the caller.
    public Result applyTo(Element document) {
        var root = new PatchedElement(document);
        var insertions = new ArrayList<Insertion>();
        try {
            for (Element change : diff.children())
                if (change.is("change")) apply(change, root, insertions);
            // A position refers to the finished list of children, so the elements are inserted in
            // ascending order.
            insertions.sort(Comparator.comparingInt(Insertion::position));
            for (Insertion insertion : insertions) {
                insertion.parent().remove(insertion.element());
                insertion.parent().insert(insertion.position(), insertion.element());
            }
        } catch (PatchMismatchException mismatch) {
            return new Result.Mismatch(mismatch.reason());
        }
        return new Result.Patched(target.applyTo(root.freeze()));
    }

    private static void apply(Element change, PatchedElement root, List<Insertion> insertions)
            throws PatchMismatchException {
        ElementPath path = ElementPath.parse(change.attribute("path", ""));
        switch (change.attribute("operation", "")) {
            case "create" -> {
                if (change.children().size() != 1)
                    throw new PatchMismatchException("nothing to create in " + path);
                PatchedElement parent = path.in(root);
                Element created = change.children().getFirst();
                // When a patch creates an equal comment elsewhere, Pacemaker may omit the deletion
                // of the old comment. The copy would then have the comment twice, and wrong
                // positions.
                if (parent.hasComment(created))
                    throw new PatchMismatchException("the same comment once more in " + path);
                insertions.add(
                        new Insertion(parent, position(change), new PatchedElement(created)));
            }
            case "delete" -> delete(change, path, root);
            case "modify" -> {
                Element result =
                        change.child("change-result")
                                .flatMap(it -> it.children().stream().findFirst())
                                .orElseThrow(
                                        () -> new PatchMismatchException("no result for " + path));
                path.in(root).setAttributes(result);
            }
            case "move" -> {
                PatchedElement moved = path.in(root);
                PatchedElement parent = path.parent().in(root);
                // The element waits at the end of its parent until the insertions are made. There
                // it shifts no position, and later changes can still find it.
                parent.remove(moved);
                parent.add(moved);
                insertions.add(new Insertion(parent, position(change), moved));
            }
            default ->
                    throw new PatchMismatchException(
                            "unknown operation '%s'".formatted(change.attribute("operation", "")));
        }
    }

    /// Deletes an element, and ignores one that is already gone. A comment has no id, so it is identified by its position.
    private static void delete(Element change, ElementPath path, PatchedElement root)
            throws PatchMismatchException {
        Optional<PatchedElement> parent = path.parent().find(root);
        if (parent.isEmpty()) return;
        if (path.isComment()) parent.get().removeComment(position(change));
        else path.find(root).ifPresent(parent.get()::remove);
    }

    private static int position(Element change) throws PatchMismatchException {
        long position = LenientParser.integer(change.attribute("position", "")).orElse(-1);
        if (position < 0 || position > Integer.MAX_VALUE)
            throw new PatchMismatchException("a change without a position");
        return (int) position;
    }
}
