package io.redtier.redisgateway;

import io.netty.util.NetUtil;
import io.redtier.redisgateway.OutsideAddresses.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Puts outside addresses into a server's answer that says who is where. Whom nobody outside can reach stays as he is. Pure. */
final class NodeAnswer {

    /** As in {@code 10.0.0.1:6379@16379}, and between blanks as sentinels write it. */
    private static final Pattern ADDRESS =
            Pattern.compile("(?<![0-9A-Fa-f.:])([0-9A-Fa-f.:]+)([: ])([0-9]{1,5})(?![0-9.:])");

    /** As in {@code [fd00::1]:6379}, which sentinels use for the names of replicas. */
    private static final Pattern BRACKETED = Pattern.compile("\\[([0-9A-Fa-f.:]+)]:([0-9]{1,5})(?![0-9])");

    /** The last one is what replicas of Valkey 8 say to clients that have announced to follow it. */
    private static final Pattern REDIRECTION = Pattern.compile("(MOVED|ASK|REDIRECT) .*");

    private static final Set<String> HOSTS = Set.of("ip", "endpoint");
    private static final Set<String> PORTS = Set.of("port", "tls-port");

    private NodeAnswer() {}

    static byte[] translate(byte[] answer, OutsideAddresses addresses) {
        RespValue value = RespValue.read(answer);
        RespValue translated = translate(value, addresses);
        return translated.equals(value) ? answer : translated.write();
    }

    /** Translates only the selected items of a transaction's result. The others are the client's data. */
    static byte[] translateItems(byte[] result, IntPredicate selected, OutsideAddresses addresses) {
        RespValue value = RespValue.read(result);
        if (value.items() == null) {
            return result;
        }
        List<RespValue> items = new ArrayList<>(value.items());
        for (int i = 0; i < items.size(); i++) {
            if (selected.test(i)) {
                items.set(i, translate(items.get(i), addresses));
            }
        }
        return value.with(items).write();
    }

    private static RespValue translate(RespValue value, OutsideAddresses addresses) {
        if (value.items() != null) {
            return value.with(translate(value.items(), addresses));
        }
        boolean mayName = value.type() == '-'
                ? REDIRECTION.matcher(value.text()).matches()
                : value.text() != null && "$=+".indexOf(value.type()) >= 0;
        return mayName ? value.with(translate(value.text(), addresses)) : value;
    }

    private static String translate(String text, OutsideAddresses addresses) {
        String translated = ADDRESS.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(find(found.group(1), found.group(3), addresses)
                        .map(outside -> outside.host() + found.group(2) + outside.port())
                        .orElse(found.group())));
        return BRACKETED
                .matcher(translated)
                .replaceAll(found -> Matcher.quoteReplacement(find(found.group(1), found.group(2), addresses)
                        .map(outside -> NetUtil.toSocketAddressString(outside.host(), outside.port()))
                        .orElse(found.group())));
    }

    private static List<RespValue> translate(List<RespValue> items, OutsideAddresses addresses) {
        Optional<Address> described = find(entry(items, HOSTS), entry(items, PORTS), addresses);
        Optional<Address> primary =
                find(entry(items, Set.of("master-host")), entry(items, Set.of("master-port")), addresses);
        List<RespValue> translated = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            RespValue item = items.get(i);
            String key = i % 2 == 1 ? text(items.get(i - 1)) : "";
            Optional<Address> next =
                    i + 1 < items.size() ? find(text(item), text(items.get(i + 1)), addresses) : Optional.empty();
            if (next.isPresent()) {
                translated.add(item.with(next.get().host()));
                translated.add(items.get(++i).with(String.valueOf(next.get().port())));
            } else if (described.isPresent() && HOSTS.contains(key)) {
                translated.add(item.with(described.get().host()));
            } else if (described.isPresent() && PORTS.contains(key)) {
                translated.add(item.with(String.valueOf(described.get().port())));
            } else if (primary.isPresent() && key.equals("master-host")) {
                translated.add(item.with(primary.get().host()));
            } else if (primary.isPresent() && key.equals("master-port")) {
                translated.add(item.with(String.valueOf(primary.get().port())));
            } else {
                translated.add(translate(item, addresses));
            }
        }
        return translated;
    }

    /** The value of the first of these keys, where a list is one of keys and values; else an empty text. */
    private static String entry(List<RespValue> items, Set<String> keys) {
        for (int i = 0; i + 1 < items.size(); i += 2) {
            if (keys.contains(text(items.get(i)))) {
                return text(items.get(i + 1));
            }
        }
        return "";
    }

    private static String text(RespValue value) {
        return value.items() == null && value.text() != null ? value.text() : "";
    }

    private static Optional<Address> find(String ip, String port, OutsideAddresses addresses) {
        return port.matches("[0-9]{1,5}") && OutsideAddresses.isIp(ip)
                ? addresses.find(ip, Integer.parseInt(port))
                : Optional.empty();
    }
}
