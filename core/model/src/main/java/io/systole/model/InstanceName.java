package io.systole.model;

/// Parses the names of clone instances, such as `web:0`.
public final class InstanceName {
    private InstanceName() {}

    /// Returns the name without the number of the instance.
    public static String base(String name) {
        int colon = name.lastIndexOf(':');
        if (colon < 0 || colon == name.length() - 1) return name;
        for (int i = colon + 1; i < name.length(); i++)
            if (!Character.isDigit(name.charAt(i))) return name;
        return name.substring(0, colon);
    }
}
