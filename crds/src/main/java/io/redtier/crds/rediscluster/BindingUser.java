package io.redtier.crds.rediscluster;

/** The permissions of the user in the Secret {@code <name>-binding}, or of the user default. */
public enum BindingUser {
    /** A user for apps: all data, and nothing that changes the server. */
    Client,
    /** All permissions. */
    Administrator
}
