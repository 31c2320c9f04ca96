package io.systole.cib.validation;

import io.systole.cib.document.Element;
import java.util.Optional;

/// A value that is checked: that of an attribute, or of a name/value pair.
///
/// @param subject how messages name what it belongs to
record Setting(Element at, String subject, String name, String text) {
    /// Empty if the attribute is missing.
    static Optional<Setting> of(Element element, String attribute) {
        return of(element, ElementLabel.of(element), attribute);
    }

    static Optional<Setting> of(Element element, String subject, String attribute) {
        return element.attribute(attribute).map(it -> new Setting(element, subject, attribute, it));
    }

    /// The same, for a message that has another word for it.
    Setting called(String word) {
        return new Setting(at, subject, word, text);
    }

    /// @param format takes the name and the text
    String message(String format) {
        return subject + ": " + format.formatted(name, text);
    }
}
