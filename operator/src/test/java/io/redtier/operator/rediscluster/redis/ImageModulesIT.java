package io.redtier.operator.rediscluster.redis;

import static io.redtier.testredis.Programs.assumeInstalled;
import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.redtier.crds.rediscluster.ModuleSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.util.SafeEncoder;

/** Nodes have the modules that lie in their image, as when its entrypoint starts them. */
class ImageModulesIT {

    @TempDir
    Path directory;

    static Stream<RedisCluster> clusters() {
        return Stream.of(Specs.sentinel(), Specs.sharded());
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void whatLiesInTheFolderOfTheImageIsLoaded(RedisCluster cluster) throws Exception {
        Path search = ServerLine.searchModule();
        assumeInstalled(Files.exists(search), "no module here; ./redtier test fetches one on Debian");
        Path folder = Files.createDirectories(directory.resolve("modules"));
        Files.copy(search, folder.resolve("redisearch.so"));
        Files.setPosixFilePermissions(folder.resolve("redisearch.so"), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createFile(folder.resolve("empty.so"));
        Files.writeString(folder.resolve("not-executable.so"), "no module");
        cluster.getSpec().getAuth().setEnabled(false);
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start("shop-0");
            assertThat(modules(pods, "shop-0")).doesNotContain("redisearch.so");

            pods.modules(folder);
            pods.start("shop-1");
            assertThat(modules(pods, "shop-1"))
                    .contains("redisearch.so")
                    .doesNotContain("empty.so", "not-executable.so");
        }
    }

    @Test
    @NeedsServers(ServerLine.VALKEY_8_0)
    void loadsTheModulesOfValkeyBundleOnlyOnce() throws Exception {
        install("valkey-modules");
        try (LocalPods pods = new LocalPods(directory, withModules(null), ServerLine.VALKEY_8_0.path())) {
            pods.start("shop-0");
            assertThat(modules(pods, "shop-0")).contains("valkey-modules/redisearch.so");

            pods.modules(install("copied"));
            pods.start("shop-1");
            assertThat(modules(pods, "shop-1")).contains("copied/redisearch.so").doesNotContain("valkey-modules");
        }
    }

    @Test
    void loadsTheModulesOfTheSpecWithTheirArguments() throws Exception {
        String text = "a \"b\" \\n $(HOME) `id` * é\nport 0";
        Path other = install("valkey-modules").resolve("other.so");
        Files.writeString(other, "not in the spec, and not a module");
        Files.setPosixFilePermissions(other, PosixFilePermissions.fromString("rwxr-xr-x"));
        ModuleSpec search = module("redisearch");
        search.setArgs(List.of("MINPREFIX", "5", "FRISOINI", text));
        try (LocalPods pods = new LocalPods(directory, withModules(List.of(search)))) {
            pods.start("shop-0");
            assertThat(modules(pods, "shop-0")).contains("[MINPREFIX, 5, FRISOINI, " + text + "]");
        }
    }

    @Test
    void anEmptyListLoadsNoModule() throws Exception {
        install("valkey-modules");
        try (LocalPods pods = new LocalPods(directory, withModules(List.of()))) {
            pods.start("shop-0");
            assertThat(modules(pods, "shop-0")).isEqualTo("[]");
        }
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void aMissingModuleStopsThePodAndNamesTheOthers(RedisCluster cluster) throws Exception {
        install("valkey-modules");
        cluster.getSpec().setModules(List.of(module("libjson")));
        try (LocalPods pods = new LocalPods(directory, cluster)) {
            pods.start("shop-0");
            eventually("the container exits").until(() -> !pods.isRunning("shop-0"));
            assertThat(pods.log("shop-0")).contains("the image has no module libjson (its modules: redisearch)");
        }
    }

    private Path install(String name) throws IOException {
        assumeInstalled(
                Files.exists(ServerLine.searchModule()), "no module here; ./redtier test fetches one on Debian");
        Path folder = Files.createDirectories(directory.resolve(name));
        Path file = Files.copy(ServerLine.searchModule(), folder.resolve("redisearch.so"));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return folder;
    }

    private static RedisCluster withModules(List<ModuleSpec> modules) {
        RedisCluster cluster = Specs.standalone();
        cluster.getSpec().getAuth().setEnabled(false);
        cluster.getSpec().setModules(modules);
        return cluster;
    }

    private static ModuleSpec module(String name) {
        ModuleSpec module = new ModuleSpec();
        module.setName(name);
        return module;
    }

    private static String modules(LocalPods pods, String pod) {
        return eventually(pod + " answers")
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(
                        () -> {
                            try (Jedis jedis = new Jedis(pods.ip(pod), 6379)) {
                                return text(jedis.sendCommand(Command.MODULE, "LIST"));
                            }
                        },
                        modules -> true);
    }

    private static String text(Object reply) {
        return String.valueOf(SafeEncoder.encodeObject(reply));
    }
}
