package io.redtier.operator.rediscluster.config;

import io.redtier.crds.rediscluster.ModuleSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders {@code spec.modules} for the start scripts. Pure. */
public final class ModuleList {

    /** The environment variable that common.sh reads. Without it, a pod loads all modules of its image. */
    public static final String VARIABLE = "REDTIER_LOAD_MODULES";

    private ModuleList() {}

    /**
     * Returns the value of the variable: one line for each module, with its name and quoted arguments. An empty list is a
     * blank line, because Kubernetes does not store an empty value.
     */
    public static Optional<String> of(RedisCluster cluster) {
        return Optional.ofNullable(cluster.getSpec().getModules())
                .map(modules -> modules.stream().map(ModuleList::line).collect(Collectors.joining("\n", "", "\n")));
    }

    private static String line(ModuleSpec module) {
        return Stream.ofNullable(module.getArgs())
                .flatMap(List::stream)
                .map(argument -> " " + quoted(argument))
                .collect(Collectors.joining("", module.getName(), ""));
    }

    /** Escapes every byte that means something to the parser of redis.conf, or to the kubelet's expansion of variables. */
    private static String quoted(String argument) {
        StringBuilder text = new StringBuilder("\"");
        for (byte b : argument.getBytes(StandardCharsets.UTF_8)) {
            if (b >= ' ' && b <= '~' && b != '"' && b != '\\' && b != '$') {
                text.append((char) b);
            } else {
                text.append("\\x").append(HexFormat.of().toHexDigits(b));
            }
        }
        return text.append('"').toString();
    }
}
