package io.systole.cli;

/// Compares what a command has printed, whatever its line width.
public final class Output {
    private Output() {}

    public static String unwrapped(String text) {
        return text.replaceAll("\\s+", " ");
    }

    public static boolean shows(CharSequence output, String part) {
        return unwrapped(output.toString()).contains(unwrapped(part));
    }
}
