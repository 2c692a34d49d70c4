package io.redtier.crds;

/** The form of names of objects in Kubernetes: people also write them with a kind, a namespace, blanks or capitals. */
public final class Names {

    /** Also of API groups, of which one is empty. */
    public static final String PATTERN = "^([a-z0-9]([a-z0-9.-]*[a-z0-9])?)?$";

    /** CEL: the name of an object; that it must not be empty is another rule. */
    public static final String ALONE = "self.matches('" + PATTERN + "')";

    public static final String ALONE_MESSAGE =
            "use only the name, as kubectl get shows it: in lower case, without kind, namespace or spaces";

    /** Told of the same form where it is an API group. */
    public static final String GROUP_MESSAGE = "use only the API group, without a version, such as apps";

    private Names() {}
}
