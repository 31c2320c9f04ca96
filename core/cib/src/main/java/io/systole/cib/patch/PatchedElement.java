package io.systole.cib.patch;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A mutable wrapper of a CIB element, used while a [Patch] is applied. Unchanged elements below it stay the same objects.
final class PatchedElement {
    private Element element;

    /// Created on first use.
    private @Nullable List<PatchedElement> children;

    PatchedElement(Element element) {
        this.element = element;
    }

    private List<PatchedElement> children() {
        if (children == null) {
            children = new ArrayList<>(element.children().size());
            for (Element child : element.children()) children.add(new PatchedElement(child));
        }
        return children;
    }

    boolean is(ElementPath.Step step) {
        return element.is(step.name()) && (step.id().isEmpty() || element.id().equals(step.id()));
    }

    Optional<PatchedElement> child(ElementPath.Step step) {
        for (PatchedElement child : children()) if (child.is(step)) return Optional.of(child);
        return Optional.empty();
    }

    boolean hasComment(Element comment) {
        if (!comment.isComment()) return false;
        for (PatchedElement child : children())
            if (child.element.isComment() && child.element.text().equals(comment.text()))
                return true;
        return false;
    }

    void setAttributes(Element result) {
        element =
                new Element(
                        element.name(),
                        result.attributes(),
                        element.children(),
                        element.text(),
                        element.line());
    }

    void add(PatchedElement child) {
        children().add(child);
    }

    void insert(int position, PatchedElement child) throws PatchMismatchException {
        if (position > children().size())
            throw new PatchMismatchException(
                    "%s has %d children, too few for a %s at position %d"
                            .formatted(
                                    element.name(),
                                    children().size(),
                                    child.element.name(),
                                    position));
        children().add(position, child);
    }

    /// Does nothing if the child isn't there.
    void remove(PatchedElement child) {
        children().remove(child);
    }

    void removeComment(int position) throws PatchMismatchException {
        if (position >= children().size() || !children().get(position).element.isComment())
            throw new PatchMismatchException(
                    "%s has no comment at position %d".formatted(element.name(), position));
        children().remove(position);
    }

    /// Returns the immutable element with all changes applied.
    Element freeze() {
        if (children == null) return element;
        var frozen = new ArrayList<Element>(children.size());
        for (PatchedElement child : children) frozen.add(child.freeze());
        return isUnchanged(frozen) ? element : element.withChildren(frozen);
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isUnchanged(List<Element> frozen) {
        if (frozen.size() != element.children().size()) return false;
        for (int at = 0; at < frozen.size(); at++)
            if (frozen.get(at) != element.children().get(at)) return false;
        return true;
    }
}
