package io.systole.random;

import io.systole.cib.document.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Reduces a document that breaks a promise, by removing what is not needed to break it.
public final class DocumentReducer {
    private final Predicate<Element> breaks;
    private Element smallest;

    private DocumentReducer(Element root, Predicate<Element> breaks) {
        this.smallest = root;
        this.breaks = breaks;
    }

    public static Element of(Element root, Predicate<Element> breaks) {
        var reducer = new DocumentReducer(root, breaks);
        reducer.removeLargeParts();
        while (reducer.removeElements() || reducer.removeAttributes()) {}
        return reducer.smallest;
    }

    /// Keeps all attributes, so that what remains reads like a real configuration.
    public static Element withFewerElements(Element root, Predicate<Element> breaks) {
        var reducer = new DocumentReducer(root, breaks);
        reducer.removeLargeParts();
        return reducer.smallest;
    }

    /// From the front, so that large parts go first.
    private void removeLargeParts() {
        int at = 1;
        while (at < Documents.all(smallest).size()) {
            var element = Documents.all(smallest).get(at);
            if (!accept(Documents.replace(smallest, element, List.of()))) at++;
        }
    }

    /// From the end, so that elements that refer to others go first.
    private boolean removeElements() {
        boolean smaller = false;
        int at = Documents.all(smallest).size() - 1;
        for (; at > 0; at--) {
            var all = Documents.all(smallest);
            if (at >= all.size()) continue;
            smaller |= accept(Documents.replace(smallest, all.get(at), List.of()));
        }
        return smaller;
    }

    private boolean removeAttributes() {
        boolean smaller = false;
        for (int at = 0; at < Documents.all(smallest).size(); at++) {
            for (String name :
                    new ArrayList<>(Documents.all(smallest).get(at).attributes().keySet())) {
                var element = Documents.all(smallest).get(at);
                smaller |=
                        accept(
                                Documents.replace(
                                        smallest, element, List.of(element.without(name))));
            }
        }
        return smaller;
    }

    private boolean accept(Element candidate) {
        if (!breaks.test(candidate)) return false;
        smallest = candidate;
        return true;
    }
}
