package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.testredis.Chromium;
import io.redtier.testredis.Slow;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The page in a browser. Without Chromium (Debian package {@code chromium}, or a path in {@code CHROMIUM}) it is skipped.
 * With {@code -Dchaos.tier=full -Dpage.screenshot}, it updates {@code page.png}.
 */
@QuarkusTest
@WithTestResource(ShopBackends.class)
@Slow
class PageBrowserIT {
    private static final Path PICTURE = Path.of("page.png");
    private static final String AXE = "META-INF/maven/org.webjars.npm/axe-core/pom.properties";

    @TestHTTPResource("/")
    URL page;

    private Chromium browser;

    @BeforeEach
    void open() {
        browser = Chromium.startOrSkip();
        ShopBackends.awaitConnected();
        show(1280, "light");
        browser.call("Page.navigate", Map.of("url", page.toString()));
        eventually("the first figures")
                .untilAsserted(() -> assertThat(browser.text("#summary")).contains("Redis is available"));
    }

    @AfterEach
    void close() {
        if (browser != null) {
            browser.close();
        }
    }

    private void show(int width, String colours) {
        browser.call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
        browser.call(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
    }

    /** With the keyboard, as those do who have no mouse; again where a busy machine spoilt the outcome. */
    private void press(String trouble, String outcome) {
        String result = "[data-trouble=" + trouble + "] ~ .outcome";
        eventually("the outcome of " + trouble).untilAsserted(() -> {
            browser.evaluate("document.querySelector('[data-trouble=" + trouble + "]').focus()");
            Map<String, Object> enter =
                    Map.of("key", "Enter", "code", "Enter", "windowsVirtualKeyCode", 13, "text", "\r");
            browser.call("Input.dispatchKeyEvent", with(enter, "keyDown"));
            browser.call("Input.dispatchKeyEvent", with(enter, "keyUp"));
            eventually("the end of " + trouble)
                    .untilAsserted(() -> assertThat(browser.text(result)).doesNotContain("Running"));
            assertThat(browser.text(result)).containsPattern(outcome).doesNotContain("failed");
        });
    }

    private static Map<String, Object> with(Map<String, Object> key, String type) {
        Map<String, Object> event = new java.util.HashMap<>(key);
        event.put("type", type);
        return event;
    }

    /** A number of a table, 0 as long as it is not there. */
    private long number(String table, String row, int column) {
        String text = browser.evaluate(
                        "[...document.querySelectorAll('#%s tr')].find(row => row.cells[0].innerText === '%s')?.cells[%s].innerText"
                                .formatted(table, row, column))
                .asText()
                .replace(",", "");
        return text.matches("\\d+") ? Long.parseLong(text) : 0;
    }

    @Test
    void eachButtonShowsAProtectionAtWorkAndMovesTheFigures() throws IOException {
        long hits = number("caches", "products", 1);
        press("visitors", "Warm cache\\s+1,000 requests, 0 database queries");
        eventually("hits")
                .untilAsserted(() -> assertThat(number("caches", "products", 1)).isGreaterThan(hits));

        long loads = number("caches", "products", 2);
        press("expire", "After the purge\\s+1,000 requests, \\d{3} database queries");
        eventually("loads")
                .untilAsserted(() -> assertThat(number("caches", "products", 2)).isGreaterThan(loads + 100));

        long served = number("caches", "products", 1);
        press("stampede", "1,000 requests, 1 database query,");
        eventually("the hits of the stampede")
                .untilAsserted(() -> assertThat(number("caches", "products", 1)).isGreaterThanOrEqualTo(served + 999));

        long refused = number("limits", "per-user", 2);
        press("burst", "195 rejected with 429");
        eventually("refused requests")
                .untilAsserted(() -> assertThat(number("limits", "per-user", 2)).isGreaterThanOrEqualTo(refused + 195));

        browser.call("Page.navigate", Map.of("url", page + "?again"));
        eventually("the last minute after a reload")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(browser.text("#rejected")).matches("[\\d,]{3,}"));
        assertThat(browser.text("#queries")).isNotEqualTo("0");
        assertThat(browser.evaluate("document.querySelectorAll('#traffic-chart polyline').length")
                        .asInt())
                .isEqualTo(2);
        assertThat(browser.text("#caches")).as("unused caches are hidden").doesNotContainPattern("(?m)\\t0\\t0\\t0$");
        assertThat(browser.text("#hit-rate")).endsWith("%");
        assertThat(browser.text("#with-tier")).endsWith("ms");
        assertThat(browser.text("#without-tier")).endsWith("ms");
        assertThat(browser.text("#policies")).contains("shop/catalog-limits");

        if (System.getProperty("page.screenshot") != null) {
            JsonNode picture =
                    browser.call("Page.captureScreenshot", Map.of("format", "png", "captureBeyondViewport", true));
            Files.write(PICTURE, Base64.getDecoder().decode(picture.get("data").asText()));
        }
    }

    @Test
    void aSelectionSurvivesARefresh() {
        JsonNode selected = browser.evaluate("""
                new Promise(resolve => {
                  getSelection().selectAllChildren(document.querySelector('#policies td:last-child'));
                  new MutationObserver(() => resolve(getSelection().toString()))
                    .observe(document.querySelector('#traffic-chart'), {childList: true});
                })""");
        assertThat(selected.asText()).startsWith("shop/");
    }

    @Test
    void figuresThatHangAreReported() {
        browser.call("Fetch.enable", Map.of("patterns", List.of(Map.of("urlPattern", "*/figures"))));
        eventually("the warning")
                .untilAsserted(() -> assertThat(browser.text("#summary")).contains("the figures are outdated"));
        browser.call("Fetch.disable", Map.of());
        eventually("new figures")
                .untilAsserted(() -> assertThat(browser.text("#summary")).contains("Redis is available"));
    }

    @Test
    void everybodyCanUseIt() throws IOException {
        browser.evaluate(axe());
        for (String colours : List.of("light", "dark")) {
            for (int width : List.of(1280, 320)) {
                show(width, colours);
                JsonNode violations = browser.evaluate("""
                        axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice']})
                          .then(found => found.violations.flatMap(rule => rule.nodes.map(node => rule.id + ': ' + node.failureSummary + ' ' + node.html)))""");
                assertThat(violations).as("%s px, %s", width, colours).isEmpty();
                assertThat(browser.evaluate("document.documentElement.scrollWidth")
                                .asInt())
                        .as("width of the page on a screen of %s px", width)
                        .isLessThanOrEqualTo(width);
            }
        }
    }

    private static String axe() throws IOException {
        ClassLoader jars = PageBrowserIT.class.getClassLoader();
        Properties artifact = new Properties();
        try (InputStream properties = jars.getResourceAsStream(AXE)) {
            artifact.load(properties);
        }
        String script = "META-INF/resources/webjars/axe-core/" + artifact.getProperty("version") + "/axe.min.js";
        try (InputStream code = jars.getResourceAsStream(script)) {
            // The value of the last expression would be sent back.
            return new String(code.readAllBytes(), StandardCharsets.UTF_8) + "; null";
        }
    }
}
