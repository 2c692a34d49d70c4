package io.redtier.testkit;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.runtime.Redtier;
import io.redtier.runtime.testing.Instances;
import io.redtier.testredis.NeedsServers;
import io.redtier.testredis.RedisServers;
import io.redtier.testredis.ServerLine;
import io.redtier.testredis.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract with real time: on the recommended servers, and in the long runs on every installed server. */
@ParameterizedClass
@MethodSource("programs")
@NeedsServers
class RealRedisContractIT extends RedtierContract {
    @Parameter
    String program;

    static Stream<String> programs() {
        List<String> recommended = ServerLine.recommended()
                .filter(ServerLine::isHere)
                .map(ServerLine::program)
                .toList();
        return Tier.isFull() || recommended.isEmpty()
                ? Stream.concat(Stream.of("redis-server"), RedisServers.others().stream())
                : recommended.stream();
    }

    @Override
    Stage open() {
        RedisServers servers = new RedisServers();
        RedisServers.Server server = servers.primaryOf(program);
        Redtier redtier =
                Instances.patient().document(Policies.at(server.address())).build();
        Instances.awaitConnected(redtier);
        return new Stage() {
            @Override
            public Redtier redtier() {
                return redtier;
            }

            @Override
            public void pass(Duration time) {
                eventually("time passes").pollDelay(time).until(() -> true);
            }

            @Override
            public void stopRedis() {
                server.kill();
            }

            @Override
            public void startRedis() {
                servers.restart(program, server);
                Instances.awaitConnected(redtier);
            }

            @Override
            public void close() {
                redtier.close();
                try {
                    servers.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }
}
