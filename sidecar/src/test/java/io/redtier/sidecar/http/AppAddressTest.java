package io.redtier.sidecar.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import io.redtier.sidecar.config.SidecarConfig;
import io.vertx.core.Future;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The addresses from and to which requests go to the app. */
class AppAddressTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            192.0.2.9   | 10.1.0.5    | false |                                 | 10.1.0.5 to 127.0.0.1
            2001:db8::9 | 2001:db8::5 | false |                                 | 2001:db8::5 to ::1
            10.1.0.5    | 10.1.0.5    | false |                                 | 10.1.0.5 to 127.0.0.1
            127.0.0.6   | 10.1.0.5    | false |                                 | 127.0.0.6 to 127.0.0.1
            127.0.0.6   | 10.1.0.5    | true  |                                 | 127.0.0.6 to 127.0.0.1
            127.0.0.1   | 127.0.0.1   | false |                                 | null to 127.0.0.1
            ::1         | ::1         | false |                                 | null to 127.0.0.1
            127.0.0.1   | 127.64.0.5  | true  |                                 | 127.64.0.5 to 127.0.0.1
            127.0.0.1   | 127.0.0.1   | true  | REDTIER_LISTEN_HOST=127.0.0.1   | null to 127.0.0.1
            192.0.2.9   | 10.1.0.5    | false | REDTIER_APP_HOST=localhost      | 10.1.0.5 to 127.0.0.1
            192.0.2.9   | 10.1.0.5    | false | REDTIER_APP_HOST=0.0.0.0        | 10.1.0.5 to 127.0.0.1
            2001:db8::9 | 2001:db8::5 | false | REDTIER_APP_HOST=::1            | 2001:db8::5 to ::1
            192.0.2.9   | 10.1.0.5    | false | REDTIER_APP_HOST=app            | null to app
            192.0.2.9   | 10.1.0.5    | true  | REDTIER_SOURCE_ADDRESS=Loopback | null to 127.0.0.1
            """)
    void choosesTheFirstRoute(String client, String reached, boolean shared, String setting, String expected) {
        assertThat(describe(firstRoute(app(setting), client, reached, shared))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.1.0.5 fd00::5           | 10.1.0.5 to 127.0.0.1 | fd00::5 to ::1
            fd00::5 10.1.0.5           | fd00::5 to ::1        | 10.1.0.5 to 127.0.0.1
            10.1.0.5 fe80::5           | 10.1.0.5 to 127.0.0.1 | ::1 to ::1, local
            fd00::5                    | fd00::5 to ::1        | 127.0.0.2 to 127.0.0.1, local
            127.0.0.1 fe80::5 10.1.0.5 | 10.1.0.5 to 127.0.0.1 | ::1 to ::1, local
            127.0.0.1 fd00::5          | fd00::5 to ::1        | 127.0.0.2 to 127.0.0.1, local
            """)
    void reachesBothLoopbackAddresses(String own, String first, String second) {
        List<InetAddress> candidates = Stream.of(own.split(" "))
                .map(NetUtil::createInetAddressFromIpAddressString)
                .toList();

        assertThat(AppRoute.choose(
                        List.of(NetUtil.LOCALHOST4, NetUtil.LOCALHOST6), 80, candidates, (source, target) -> true))
                .map(AppAddressTest::describe)
                .containsExactly(first, second);
    }

    @Test
    void staysOnLoopbackIfTheHostDropsConnectionsFromItsAddress() {
        AppAddress app =
                new AppAddress(SidecarConfig.from(Map.of("REDTIER_APP_PORT", "8081")), (source, target) -> false);

        assertThat(describe(firstRoute(app, "192.0.2.9", "10.1.0.5", false)))
                .isEqualTo("127.0.0.2 to 127.0.0.1, local");
    }

    @Test
    void limitsTheNumberOfSourceAddresses() {
        AppAddress app = app(null);
        Set<String> sources = new HashSet<>();
        for (int client = 10; client < 200; client++) {
            sources.add(firstRoute(app, "127.0.1." + client, "10.1.0.5", false).source());
        }

        assertThat(sources).hasSize(17).doesNotContainNull().doesNotContain("127.0.0.1", "::1");
    }

    private static AppAddress app(String setting) {
        Map<String, String> environment = new HashMap<>(Map.of("REDTIER_APP_PORT", "8081"));
        if (setting != null) {
            environment.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return new AppAddress(SidecarConfig.from(environment), (source, target) -> true);
    }

    private static AppRoute firstRoute(AppAddress app, String client, String reached, boolean shared) {
        List<AppRoute> tried = new ArrayList<>();
        app.dialer(address(client), address(reached), shared).request(route -> {
            tried.add(route);
            return Future.failedFuture(new ConnectException());
        });
        return tried.get(0);
    }

    private static SocketAddress address(String host) {
        return SocketAddress.inetSocketAddress(
                new InetSocketAddress(NetUtil.createInetAddressFromIpAddressString(host), 1));
    }

    private static String describe(AppRoute route) {
        return route.source() + " to " + route.target().host() + (route.looksLocal() ? ", local" : "");
    }
}
