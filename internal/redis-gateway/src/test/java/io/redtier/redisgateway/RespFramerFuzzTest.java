package io.redtier.redisgateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.redtier.redisgateway.OutsideAddresses.Address;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Each line of the input is a command of one pipeline. The oracle is a model of Redis: for every size of chunks, the client gets
 * what a server with the outside address would have sent, and its own data is unchanged. The raw input must not throw either.
 */
class RespFramerFuzzTest {
    private static final OutsideAddresses ADDRESSES = (ip, port) ->
            Optional.of(new Address("redis.example.com", 31001)).filter(any -> ip.equals("10.0.0.1") && port == 6379);

    @FuzzTest
    void rewritesOnlyTopologyReplies(byte[] input) {
        new Commands().observe(Buffer.buffer(input));

        ModelServer inside = new ModelServer("10.0.0.1:6379");
        ModelServer outside = new ModelServer("redis.example.com:31001");
        StringBuilder sent = new StringBuilder();
        for (String line : new String(input, ISO_8859_1).split("\n", -1)) {
            List<String> command = List.of(line.split(" ", -1));
            if (inside.run(command) && outside.run(command)) {
                sent.append(ModelServer.strings('*', command));
            }
        }
        for (int size : new int[] {1, 7, 1 << 20}) {
            Commands commands = new Commands();
            ReplyRewriter replies = new ReplyRewriter(commands, false, ADDRESSES);
            Buffer received = Buffer.buffer();
            inChunks(sent.toString(), size, commands::observe);
            inChunks(inside.output(), size, chunk -> received.appendBuffer(replies.passOn(chunk)));
            assertThat(received.toString(ISO_8859_1)).isEqualTo(outside.output());
        }
    }

    private static void inChunks(String text, int size, Consumer<Buffer> reader) {
        Buffer all = Buffer.buffer(text.getBytes(ISO_8859_1));
        for (int at = 0; at < all.length(); at += size) {
            reader.accept(all.slice(at, Math.min(at + size, all.length())));
        }
    }
}
