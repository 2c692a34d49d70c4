package io.redtier.manifests.read;

/** A document that cannot be read. The message names the cause and the remedy. */
final class SyntaxException extends Exception {

    private static final long serialVersionUID = 1;

    private final int line;

    SyntaxException(int line, String message) {
        super(message);
        this.line = line;
    }

    int line() {
        return line;
    }
}
