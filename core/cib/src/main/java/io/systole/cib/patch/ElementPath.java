package io.systole.cib.patch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The path by which a patch addresses an element of the CIB: `/cib/status/node_state[@id='1']/lrm[@id='1']`.
record ElementPath(List<Step> steps) {
    /// @param id empty if the path gives none: it then means the first element of that name
    record Step(String name, String id) {
        @Override
        public String toString() {
            return id.isEmpty() ? "/" + name : "/%s[@id='%s']".formatted(name, id);
        }
    }

    private static final Pattern STEP = Pattern.compile("/([^/\\[]+)(?:\\[@id='([^']*)'])?");

    static ElementPath parse(String text) throws PatchMismatchException {
        var steps = new ArrayList<Step>();
        Matcher matcher = STEP.matcher(text);
        int end = 0;
        while (end < text.length() && matcher.find(end) && matcher.start() == end) {
            String id = matcher.group(2);
            steps.add(new Step(matcher.group(1), id == null ? "" : id));
            end = matcher.end();
        }
        if (steps.isEmpty() || end < text.length())
            throw new PatchMismatchException("an unknown path: '%s'".formatted(text));
        return new ElementPath(List.copyOf(steps));
    }

    boolean isComment() {
        return steps.getLast().name().equals("comment");
    }

    /// Returns the path of the parent. The root is its own parent.
    ElementPath parent() {
        return steps.size() == 1 ? this : new ElementPath(steps.subList(0, steps.size() - 1));
    }

    Optional<PatchedElement> find(PatchedElement root) {
        if (!root.is(steps.getFirst())) return Optional.empty();
        Optional<PatchedElement> place = Optional.of(root);
        for (Step step : steps.subList(1, steps.size()))
            place = place.flatMap(parent -> parent.child(step));
        return place;
    }

    /// Like [#find], but throws if there is no such element.
    PatchedElement in(PatchedElement root) throws PatchMismatchException {
        return find(root).orElseThrow(() -> new PatchMismatchException("there is no " + this));
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        steps.forEach(text::append);
        return text.toString();
    }
}
