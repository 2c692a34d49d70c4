package io.redtier.runtime.recording.format;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * What one instance has recorded of one policy. It is stored as Base64 of its components in the order of their declaration.
 *
 * @param dropped the number of events that arrived faster than the instance could sort them
 */
public record Upload(long dropped, List<CacheSample> caches, List<LimitSample> limits) {
    private static final int FORMAT = 1;

    private interface Writer<T> {
        void write(DataOutputStream out, T item) throws IOException;
    }

    private interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    /** Returns the stored form, in ASCII. */
    public byte[] write() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            out.writeLong(dropped);
            writeAll(out, caches, Upload::writeCache);
            writeAll(out, limits, Upload::writeLimit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encode(bytes.toByteArray());
    }

    /** Reads the stored form; empty if it is damaged or in a later format. */
    public static Optional<Upload> read(String stored) {
        try (DataInputStream in =
                new DataInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(stored)))) {
            return in.readByte() == FORMAT
                    ? Optional.of(new Upload(count(in), readAll(in, Upload::readCache), readAll(in, Upload::readLimit)))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static void writeCache(DataOutputStream stream, CacheSample cache) throws IOException {
        stream.writeUTF(cache.name());
        writeLongs(stream, cache.threshold(), cache.loads());
        writeAll(
                stream,
                cache.totals(),
                (out, at) -> writeLongs(out, at.micros(), at.reads(), at.hits(), at.uncached()));
        writeAll(stream, cache.events(), Upload::writeEvent);
    }

    private static CacheSample readCache(DataInputStream stream) throws IOException {
        return new CacheSample(
                stream.readUTF(),
                count(stream),
                count(stream),
                readAll(stream, in -> new CacheSample.Totals(count(in), count(in), count(in), count(in))),
                readAll(stream, Upload::readEvent));
    }

    private static void writeEvent(DataOutputStream out, CacheEvent event) throws IOException {
        writeLongs(out, event.key(), event.micros());
        out.writeByte(event.kind().ordinal());
        CacheEvent.Value value = event.value();
        if (value != null) {
            out.writeInt(value.bytes());
            out.writeInt(value.digest());
            out.writeInt(value.version());
            out.writeInt(value.maxTtlMillis());
            out.writeInt(value.loadMillis());
        }
    }

    private static CacheEvent readEvent(DataInputStream in) throws IOException {
        long key = count(in);
        long micros = count(in);
        int ordinal = in.readUnsignedByte();
        if (ordinal >= CacheEvent.Kind.values().length) {
            throw new IOException("unknown kind of event");
        }
        CacheEvent.Kind kind = CacheEvent.Kind.values()[ordinal];
        return new CacheEvent(
                key,
                micros,
                kind,
                kind == CacheEvent.Kind.LOAD || kind == CacheEvent.Kind.WRITE
                        ? new CacheEvent.Value(in.readInt(), in.readInt(), in.readInt(), in.readInt(), in.readInt())
                        : null);
    }

    private static void writeLimit(DataOutputStream out, LimitSample limit) throws IOException {
        out.writeUTF(limit.name());
        writeLongs(out, limit.threshold(), limit.requests());
        writeAll(out, limit.sampled(), Upload::writeRun);
        writeAll(out, limit.heavy(), Upload::writeRun);
    }

    private static LimitSample readLimit(DataInputStream in) throws IOException {
        return new LimitSample(
                in.readUTF(), count(in), count(in), readAll(in, Upload::readRun), readAll(in, Upload::readRun));
    }

    private static void writeRun(DataOutputStream out, RequestRun run) throws IOException {
        writeLongs(out, run.subject(), run.first(), run.last(), run.requests(), run.cost());
    }

    private static RequestRun readRun(DataInputStream in) throws IOException {
        RequestRun run = new RequestRun(count(in), count(in), count(in), count(in), count(in));
        if (run.requests() == 0 || run.last() < run.first()) {
            throw new IOException("invalid run of requests");
        }
        return run;
    }

    private static void writeLongs(DataOutputStream out, long... numbers) throws IOException {
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    private static long count(DataInputStream in) throws IOException {
        long number = in.readLong();
        if (number < 0) {
            throw new IOException("negative number");
        }
        return number;
    }

    private static <T> void writeAll(DataOutputStream out, List<T> items, Writer<T> writer) throws IOException {
        out.writeInt(items.size());
        for (T item : items) {
            writer.write(out, item);
        }
    }

    /** The list grows as it is read, because the workload can write any length. */
    private static <T> List<T> readAll(DataInputStream in, Reader<T> reader) throws IOException {
        List<T> items = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            items.add(reader.read(in));
        }
        return items;
    }
}
