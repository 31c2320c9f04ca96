package io.systole.cib.validation;

import io.systole.cib.document.Element;
import java.util.Optional;

/// A value under validation, from an XML attribute or a name/value pair of the CIB, with its context for messages.
///
/// @param subject the label of the value's owner in messages
/// @param at the element whose line a problem names
/// @param text the value as written
record Setting(Element at, String subject, String name, String text) {
    /// Returns empty if the attribute is missing.
    static Optional<Setting> of(Element element, String attribute) {
        return of(element, ElementLabel.of(element), attribute);
    }

    static Optional<Setting> of(Element element, String subject, String attribute) {
        return element.attribute(attribute).map(it -> new Setting(element, subject, attribute, it));
    }

    /// Returns a copy that messages call by another name.
    Setting called(String word) {
        return new Setting(at, subject, word, text);
    }

    /// @param format takes the name and the text
    String message(String format) {
        return subject + ": " + format.formatted(name, text);
    }
}
