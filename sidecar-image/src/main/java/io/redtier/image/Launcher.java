package io.redtier.image;

import io.redtier.backup.Backup;
import io.redtier.redisgateway.Gateway;
import io.redtier.relay.Relay;
import io.redtier.sidecar.Main;

/**
 * Starts the program of the image that the first argument selects: {@code gateway} for the external access proxy, {@code
 * relay}, a command of {@link Backup}, {@code ratelimit}, or the sidecar without an argument.
 */
public final class Launcher {

    private Launcher() {}

    public static void main(String[] arguments) {
        Main.configureJvm();
        String program = arguments.length == 0 ? "" : arguments[0];
        if (program.equals("gateway")) {
            Main.start(() -> Gateway.start(System.getenv())::close);
        } else if (program.equals("relay")) {
            Main.start(() -> Relay.start(System.getenv())::close);
        } else if (Backup.COMMANDS.contains(program)) {
            System.exit(Backup.run(program, System.getenv()));
        } else {
            Main.main(arguments);
        }
    }
}
