package io.redtier.relay.resp;

import java.util.List;

/**
 * A value of RESP 2: a reply or a command. Immutable.
 *
 * @param text  the content of a string or a number; otherwise empty
 * @param items the elements of an array; otherwise empty
 */
public record Resp(String text, List<Resp> items) {

    /** Returns the text of each element. */
    public List<String> texts() {
        return items.stream().map(Resp::text).toList();
    }
}
