package io.systole.cib.validation;

import java.util.List;

/// The values that validation allows for an attribute of the CIB, regardless of case. Legacy values are accepted, but not
/// suggested.
record AllowedValues(List<String> current, List<String> legacy) {
    static AllowedValues of(String... words) {
        return new AllowedValues(List.of(words), List.of());
    }

    AllowedValues orLegacy(String... words) {
        return new AllowedValues(current, List.of(words));
    }

    boolean contains(String text) {
        return current.stream().anyMatch(text::equalsIgnoreCase)
                || legacy.stream().anyMatch(text::equalsIgnoreCase);
    }

    /// Returns advice such as `Allowed are Mandatory, Optional and Serialize.`
    String advice() {
        if (current.size() == 1) return "Allowed is " + current.getFirst() + ".";
        String butLast = String.join(", ", current.subList(0, current.size() - 1));
        return "Allowed are " + butLast + " and " + current.getLast() + ".";
    }
}
