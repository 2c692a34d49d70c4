package io.redtier.manifests.check;

/**
 * How to read the files.
 *
 * @param namespace of the objects that name none
 * @param complete whether the files hold every object that their policies refer to, so that a missing one is an error
 */
public record CheckOptions(String namespace, boolean complete) {

    public static final CheckOptions DEFAULT = new CheckOptions("default", false);
}
