package io.redtier.backup;

import io.redtier.backup.Manifest.Shard;
import io.redtier.backup.SnapshotFile.DamagedException;
import io.redtier.runtime.protocol.RespConnection;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives stored snapshots to {@code redis-cli --rdb}, as a primary gives them to its replicas: the number of the database that a
 * client selects is that of the shard. To be closed; thread-safe.
 */
final class SnapshotServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotServer.class);
    private static final int PORT = 6379;
    private static final int BUFFER = 1 << 16;
    private static final int SILENCE_MILLIS = (int) TimeUnit.MINUTES.toMillis(5);

    private final Sender sender;
    private final RedisCredentials login;
    private final ServerSocket socket;
    private final Listener listener;
    private final Supplier<String> progress;
    private volatile List<Shard> shards = List.of();

    /** Is told what clients found. */
    interface Listener {
        /** A client has started to download a snapshot. */
        default void requested(int shard) {}

        /** A client has loaded a snapshot and counted its keys. */
        default void loaded(int shard, long keys) {}

        /** Returns the reply to any other command; empty for OK. */
        default Optional<String> answer(String command, int shard, List<String> arguments) {
            return Optional.empty();
        }

        /** Nobody can load a snapshot, for the reason that {@code message} gives. */
        void failed(String message);
    }

    /** Writes a snapshot to a client. A {@link StorageException} is reported to the listener. */
    @FunctionalInterface
    interface Sender {
        void send(int number, Shard shard, OutputStream out) throws IOException;
    }

    /**
     * Listens at once, and has nothing to give yet.
     *
     * @param host the address to listen on
     * @param progress what it says about that; anybody may ask
     */
    SnapshotServer(
            BackupStorage storage,
            String path,
            RedisCredentials login,
            String host,
            Listener listener,
            Supplier<String> progress)
            throws IOException {
        this(stored(storage, path), login, host, listener, progress);
    }

    SnapshotServer(Sender sender, RedisCredentials login, String host, Listener listener, Supplier<String> progress)
            throws IOException {
        this.sender = sender;
        this.login = login;
        this.listener = listener;
        this.progress = progress;
        this.socket = login.listen();
        socket.bind(new InetSocketAddress(host, PORT));
        thread("snapshots", this::accept);
    }

    /** Returns the sender for the snapshots of a backup. */
    static Sender stored(BackupStorage storage, String path) {
        return (number, shard, out) -> {
            try {
                SnapshotFile.read(storage, path, shard, out);
            } catch (DamagedException e) {
                throw new StorageException(
                        path + "/" + shard.file() + " " + e.getMessage() + "; restore another backup", e);
            }
        };
    }

    /** What clients can have from now on. */
    void offer(List<Shard> stored) {
        shards = List.copyOf(stored);
    }

    private static void thread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket client = socket.accept();
                thread("client", () -> serve(client));
            } catch (IOException e) {
                if (!socket.isClosed()) {
                    LOG.warn("a client could not connect: {}", e.getMessage());
                    // Without a free file descriptor, every attempt fails immediately.
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                }
            }
        }
    }

    private void serve(Socket client) {
        try (client) {
            client.setSoTimeout(SILENCE_MILLIS);
            OutputStream out = new BufferedOutputStream(client.getOutputStream(), BUFFER);
            RespConnection commands = new RespConnection(client, client.getInputStream(), out);
            Session session = new Session();
            while (session.answer(commands.readCommand(BUFFER), out)) {
                out.flush();
            }
        } catch (IOException e) {
            LOG.info("a client disconnected: {}", e.getMessage());
        }
    }

    /** What one client has said so far. */
    private final class Session {
        private boolean known;
        private int shard;

        /** {@return whether the client may go on} */
        boolean answer(List<String> words, OutputStream out) throws IOException {
            String command = words.get(0).toUpperCase(Locale.ROOT);
            if (command.equals("AUTH")) {
                known = known || isPassword(words.get(words.size() - 1));
                return say(out, known ? "+OK" : "-WRONGPASS invalid username-password pair");
            }
            if (command.equals("PROGRESS")) {
                return say(out, "+" + progress.get());
            }
            if (!known && login.password().isPresent()) {
                return say(out, "-NOAUTH Authentication required.");
            }
            List<Shard> offered = shards;
            if (command.equals("SELECT")) {
                shard = (int) Math.min(number(words), Integer.MAX_VALUE);
            }
            if (shard >= offered.size()) {
                return say(out, "-ERR there is no such shard, or not yet");
            }
            switch (command) {
                case "SYNC" -> {
                    listener.requested(shard);
                    say(out, "$" + offered.get(shard).bytes());
                    send(offered.get(shard), out);
                    return false;
                }
                case "SHARDS" -> {
                    return say(out, "+" + offered.size());
                }
                case "SLOTS" -> {
                    String slots = offered.get(shard).slots();
                    return say(out, "+" + (slots == null ? "none" : slots));
                }
                case "LOADED" -> listener.loaded(shard, number(words));
                case "FAILED" -> listener.failed(String.join(" ", words.subList(1, words.size())));
                default -> { // SELECT, REPLCONF, and what else a client says of itself
                    return say(
                            out,
                            "+"
                                    + listener.answer(command, shard, words.subList(1, words.size()))
                                            .orElse("OK"));
                }
            }
            return say(out, "+OK");
        }

        private void send(Shard stored, OutputStream out) throws IOException {
            try {
                sender.send(shard, stored, out);
            } catch (StorageException e) {
                listener.failed(e.getMessage());
                throw e;
            }
        }

        private boolean isPassword(String word) throws IOException {
            return MessageDigest.isEqual(
                    word.getBytes(StandardCharsets.UTF_8),
                    login.password().orElse("").getBytes(StandardCharsets.UTF_8));
        }

        private long number(List<String> words) throws IOException {
            try {
                return Math.max(0, Long.parseLong(words.get(1)));
            } catch (NumberFormatException | IndexOutOfBoundsException e) {
                throw new IOException("not a number: " + words, e);
            }
        }
    }

    private static boolean say(OutputStream out, String line) throws IOException {
        out.write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
        return true;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
