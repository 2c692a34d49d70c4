package io.redtier.operator.rediscluster.redis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Parses the reply to CLIENT LIST. Pure. */
public final class ClientList {

    private ClientList() {}

    /** Returns the fields of each client. */
    public static List<Map<String, String>> parse(String reply) {
        return reply.lines()
                .filter(line -> !line.isBlank())
                .map(ClientList::fields)
                .toList();
    }

    private static Map<String, String> fields(String client) {
        Map<String, String> fields = new HashMap<>();
        for (String field : client.split(" ", -1)) {
            int equals = field.indexOf('=');
            if (equals > 0) {
                fields.put(field.substring(0, equals), field.substring(equals + 1));
            }
        }
        return fields;
    }
}
