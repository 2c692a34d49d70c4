package io.redtier.backup;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads what Redis and its clients say before and after the data. Stateless. */
final class RespLines {
    private static final int MOST_WORDS = 16;
    private static final int LONGEST_WORD = 4096;

    private RespLines() {}

    /** A line without its end. */
    static String read(InputStream in, int longest) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            if (line.size() > longest) {
                throw new IOException("the server's reply is not in the Redis protocol");
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8).stripTrailing();
    }

    /** A command of a client: words, in either form that Redis takes. */
    static List<String> command(InputStream in) throws IOException {
        String first = read(in, LONGEST_WORD);
        if (!first.startsWith("*")) {
            return List.of(first.split(" "));
        }
        List<String> words = new ArrayList<>();
        for (int left = number(first, MOST_WORDS); left > 0; left--) {
            byte[] word = in.readNBytes(number(read(in, LONGEST_WORD), LONGEST_WORD));
            words.add(new String(word, StandardCharsets.UTF_8));
            read(in, 0);
        }
        return words;
    }

    private static int number(String line, int most) throws IOException {
        try {
            int number = Integer.parseInt(line.substring(1));
            if (number <= most) {
                return number;
            }
        } catch (NumberFormatException | StringIndexOutOfBoundsException e) {
            throw new IOException("not a Redis command: " + line, e);
        }
        throw new IOException("unsupported command: " + line);
    }
}
