package io.redtier.backup;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A node that a snapshot is taken from, by the command with which replicas begin. Not thread-safe. */
final class SnapshotSource implements AutoCloseable {
    /** Redis says something every ten seconds while it prepares a snapshot. */
    private static final int SILENCE_MILLIS = (int) TimeUnit.MINUTES.toMillis(2);

    /** Where in a line of CLUSTER NODES the slots begin. */
    private static final int FIRST_SLOTS = 8;

    private static final int MARK = 40;
    private static final int BUFFER = 1 << 16;
    private static final int LONGEST_LINE = 1 << 16;
    private static final Pattern MEMORY = Pattern.compile("used_memory:(\\d+)");

    private static final Pattern VALKEY_VERSION = Pattern.compile("valkey_version:([0-9.]+)");

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;

    private SnapshotSource(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(SILENCE_MILLIS);
        this.in = new BufferedInputStream(socket.getInputStream(), BUFFER);
        this.out = socket.getOutputStream();
    }

    static SnapshotSource open(String host, int port, RedisCredentials login) throws IOException {
        SnapshotSource source = new SnapshotSource(login.connect(host, port));
        try {
            Optional<String> password = login.password();
            if (password.isPresent()) {
                source.ask("AUTH", password.get());
            }
            return source;
        } catch (IOException e) {
            source.close();
            throw e;
        }
    }

    /** {@return the memory that the node takes for its data, in bytes} */
    long usedMemory() throws IOException {
        Matcher memory = MEMORY.matcher(info("memory"));
        return memory.find() ? Long.parseLong(memory.group(1)) : 0;
    }

    private String info(String section) throws IOException {
        String size = ask("INFO", section);
        return new String(in.readNBytes(Integer.parseInt(size.substring(1)) + 2), StandardCharsets.UTF_8);
    }

    /**
     * The slots of its shard, as 0-5460,6000; null outside mode Cluster.
     *
     * @throws IOException also while they are being moved: a key that is on its way could be missed
     */
    String slots() throws IOException {
        String size = send("CLUSTER", "NODES");
        if (size.startsWith("-")) {
            return null;
        }
        List<String[]> nodes = new String(
                        in.readNBytes(Integer.parseInt(size.substring(1)) + 2), StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" "))
                .filter(fields -> fields.length >= FIRST_SLOTS)
                .toList();
        String[] own = nodes.stream()
                .filter(fields -> fields[2].contains("myself"))
                .findFirst()
                .orElseThrow(() -> new IOException("the Redis node is missing from its own CLUSTER NODES reply"));
        String primary = own[3].equals("-") ? own[0] : own[3];
        String slots = nodes.stream()
                .filter(fields -> fields[0].equals(primary))
                .flatMap(fields -> Arrays.stream(fields).skip(FIRST_SLOTS))
                .collect(Collectors.joining(","));
        if (slots.contains("[")) {
            throw new IOException("slots are being migrated");
        }
        return slots;
    }

    /** Has the node write a snapshot of its data as it is now. It sends no more than that, so this is the last call. */
    void copyTo(OutputStream to) throws IOException {
        Matcher valkey = VALKEY_VERSION.matcher(info("server"));
        if (valkey.find()) {
            // Otherwise Valkey 9 writes the format of 7.2, and aborts at the first hash field with a TTL.
            send("REPLCONF", "version", valkey.group(1));
        }
        send("REPLCONF", "capa", "eof");
        send("REPLCONF", "rdb-only", "1");
        String head = ask("SYNC");
        if (head.startsWith("$EOF:")) {
            copyToMark(head.substring("$EOF:".length()).getBytes(StandardCharsets.US_ASCII), to);
        } else {
            copy(Long.parseLong(head.substring(1)), to);
        }
    }

    private void copy(long length, OutputStream to) throws IOException {
        byte[] buffer = new byte[BUFFER];
        for (long left = length; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                throw brokenOff();
            }
            to.write(buffer, 0, count);
            left -= count;
        }
    }

    /** A snapshot that the node does not write to its disk first ends with a mark, which is nowhere else in it. */
    private void copyToMark(byte[] mark, OutputStream to) throws IOException {
        byte[] buffer = new byte[MARK + BUFFER];
        int held = 0; // what may be the mark
        while (held < MARK || !Arrays.equals(buffer, held - MARK, held, mark, 0, MARK)) {
            int sure = Math.max(0, held - MARK);
            to.write(buffer, 0, sure);
            System.arraycopy(buffer, sure, buffer, 0, held - sure);
            held -= sure;
            int count = in.read(buffer, held, buffer.length - held);
            if (count < 0) {
                throw brokenOff();
            }
            held += count;
        }
        to.write(buffer, 0, held - MARK);
    }

    private static IOException brokenOff() {
        return new EOFException("the Redis node aborted the snapshot; it may have restarted or run out of memory");
    }

    /** The first line of the answer, which is no refusal. */
    private String ask(String... words) throws IOException {
        String answer = send(words);
        if (answer.startsWith("-")) {
            throw new IOException("the Redis node rejected " + words[0] + ": " + answer.substring(1));
        }
        return answer;
    }

    /** The first line of the answer. */
    private String send(String... words) throws IOException {
        StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append('$')
                    .append(word.getBytes(StandardCharsets.UTF_8).length)
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        out.write(command.toString().getBytes(StandardCharsets.UTF_8));
        out.flush();
        String answer;
        do { // blank lines say that it is still at work
            answer = RespLines.read(in, LONGEST_LINE);
        } while (answer.isEmpty());
        return answer;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
