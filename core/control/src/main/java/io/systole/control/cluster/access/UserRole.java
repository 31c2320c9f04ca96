package io.systole.control.cluster.access;

/// The level of access that a user has to the cluster.
public enum UserRole {
    /// Sees nothing. The access control lists (ACLs) hide a part of the cluster from this user, and Systole can only show the
    /// cluster as a whole.
    EXCLUDED,
    /// Sees everything, and changes nothing.
    VIEWER,
    /// May change the cluster.
    OPERATOR;

    /// The advice for an excluded user.
    public static final String REMEDY = "Ask for a role that may read /cib, without exceptions.";

    public static String whyNotSee(String user) {
        return "The ACLs of the cluster hide a part of it from %s, and here it is shown as a whole."
                .formatted(user);
    }

    public static String whyNotChange(String user) {
        return user + " may see the cluster, but not change it.";
    }
}
