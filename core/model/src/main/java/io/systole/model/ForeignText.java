package io.systole.model;

import java.util.regex.Pattern;

/// Neutralizes text that Systole has not written: the output of a guest or an agent, a host's report, or an operator's note.
///
/// In Systole's own sentences a command stands between backquotes, or after a colon, and the web UI offers such a
/// command as a button. A guest must not be able to plant a command that way. So foreign text passes through this class
/// where it is read, before it becomes part of a sentence.
public final class ForeignText {
    /// Matches the word `systole` after a colon. It also matches at the beginning of the text, because a sentence may put a
    /// colon before the text.
    private static final Pattern COMMAND = Pattern.compile("(^ *(?=systole )|: +)systole(?= |$)");

    /// Matches control characters, and all ASCII characters other than letters, digits and `_.:@+*-`.
    private static final Pattern NOT_IN_NAMES =
            Pattern.compile("[\\p{ASCII}\\p{Cc}&&[^\\w.:@+*-]]");

    private ForeignText() {}

    /// Returns the text as one line in which nothing looks like a command: `error: systole stop db` becomes `error:
    /// 'systole' stop db`. A second call changes nothing.
    public static String plain(String text) {
        String line = text.replaceAll("\\p{Cc}", " ").replace('`', '\'');
        return COMMAND.matcher(line).replaceAll("$1'systole'");
    }

    /// Returns the reported name of a host or a resource as a word that is safe in a suggested command. A valid name is unchanged.
    public static String name(String word) {
        return NOT_IN_NAMES.matcher(word).replaceAll("_");
    }
}
