package io.systole.model;

/// The names of clone instances: `web:0`.
public final class InstanceName {
    private InstanceName() {}

    /// The name without the number of the instance.
    public static String base(String name) {
        int colon = name.lastIndexOf(':');
        if (colon < 0 || colon == name.length() - 1) return name;
        for (int i = colon + 1; i < name.length(); i++)
            if (!Character.isDigit(name.charAt(i))) return name;
        return name.substring(0, colon);
    }
}
