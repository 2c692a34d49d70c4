package io.redtier.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.redtier.runtime.thread.Sleep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process with the image's options exits when its memory runs out, even if the error is caught. */
class OutOfMemoryIT {
    @ParameterizedTest
    @ValueSource(strings = {"heap", "direct"})
    void exitsWithStatus3(String kind) throws Exception {
        ProcessBuilder builder = SidecarProcess.java(Leak.class).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.command().add(kind);
        builder.environment()
                .putAll(Map.of(
                        "REDTIER_API_PORT", "0", "REDTIER_MANAGEMENT_PORT", "0", "REDTIER_LISTEN_HOST", "127.0.0.1"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isEqualTo(3);
        } finally {
            process.destroyForcibly();
        }
    }

    /** Starts a sidecar, and takes its memory. */
    static final class Leak {
        static final List<Object> KEPT = new ArrayList<>();

        private Leak() {}

        public static void main(String[] arguments) {
            Main.main(new String[0]);
            while (true) {
                try {
                    KEPT.add(arguments[0].equals("heap") ? new byte[1 << 20] : Unpooled.directBuffer(64 << 10));
                } catch (OutOfMemoryError e) {
                    Sleep.forMillis(100);
                }
            }
        }
    }
}
