package io.redtier.sidecar.transparency;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/** A message as its recipient saw it. */
final class Received {
    static final String COMPLETE = "complete";
    static final String BROKEN = "broken";
    static final String TIMED_OUT = "timed out";

    final List<Head> interim = new ArrayList<>();
    final CRC32 checksum = new CRC32();
    Head head = Head.EMPTY;
    Head trailers = Head.EMPTY;
    long length;
    String end = "not read to its end";

    /** Reads until the body has this length, or ends. */
    void read(Wire wire, long wanted) throws IOException {
        while (length < wanted) {
            byte[] part = wire.read();
            if (part == null) {
                trailers = wire.trailers();
                end = COMPLETE;
                return;
            }
            checksum.update(part);
            length += part.length;
        }
    }

    void readAll(Wire wire) throws IOException {
        read(wire, Long.MAX_VALUE);
    }

    void failed(IOException e) {
        end = e instanceof InterruptedIOException
                ? TIMED_OUT
                : e instanceof Wire.ResetException ? e.getMessage() : BROKEN;
    }
}
