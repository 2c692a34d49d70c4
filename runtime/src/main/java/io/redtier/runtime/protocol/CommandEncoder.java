package io.redtier.runtime.protocol;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes a pipeline of commands with binary arguments in RESP. Not thread-safe. */
public final class CommandEncoder {
    private static final int INITIAL_BYTES = 1024;

    /** A type, the digits of an int, and two line ends. */
    private static final int MAX_FRAMING_BYTES = 15;

    private byte[] bytes = new byte[INITIAL_BYTES];
    private int length;

    /** Starts a command. The count includes its name, which is the first argument. */
    public CommandEncoder command(int arguments) {
        reserve(0);
        header('*', arguments);
        return this;
    }

    public CommandEncoder argument(byte[] argument) {
        reserve(argument.length);
        header('$', argument.length);
        System.arraycopy(argument, 0, bytes, length, argument.length);
        length += argument.length;
        endLine();
        return this;
    }

    /** Returns all commands so far. */
    public ByteBuffer encoded() {
        return ByteBuffer.wrap(bytes, 0, length);
    }

    private void reserve(int content) {
        int needed = length + content + MAX_FRAMING_BYTES;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, 2 * bytes.length));
        }
    }

    private void header(char type, int number) {
        bytes[length++] = (byte) type;
        digits(number);
        endLine();
    }

    private void digits(int number) {
        if (number >= 10) {
            digits(number / 10);
        }
        bytes[length++] = (byte) ('0' + number % 10);
    }

    private void endLine() {
        bytes[length++] = '\r';
        bytes[length++] = '\n';
    }
}
