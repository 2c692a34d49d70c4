import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Runs one instance of a client; see run.sh. */
final class Probe {
    static final List<String> KINDS = List.of("busy", "idle");

    interface Write {
        void run() throws Exception;
    }

    private Probe() {}

    static void start(String client, String way, String kind, Write write) {
        new Thread(() -> run("|" + client + "|" + way + "|" + kind, kind.equals("busy"), write)).start();
    }

    private static void run(String name, boolean busy, Write write) {
        String finished = "";
        String round = "";
        for (String last = ""; ; LockSupport.parkNanos(1_000_000_000)) {
            String line = last;
            try {
                round = Files.readString(Path.of("/tmp/round")).strip();
                if (busy || !round.equals(finished)) {
                    write.run();
                    line = round.equals(finished) ? last : "wrote " + round + name;
                    finished = round;
                }
            } catch (Exception e) {
                line = "failed " + round + name + " " + e;
            }
            if (!line.equals(last)) {
                System.out.println(line);
                last = line;
            }
        }
    }
}
