package io.redtier.library;

import io.redtier.runtime.Locked;

/** A bean outside the packages of the tests' applications. */
public class LibraryBean {
    @Locked("order")
    @SuppressWarnings("UnusedMethod")
    private void hidden() {}
}
