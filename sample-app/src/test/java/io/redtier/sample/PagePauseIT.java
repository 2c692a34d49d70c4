package io.redtier.sample;

import static io.redtier.testredis.Waits.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.testredis.Chromium;
import io.redtier.testredis.Slow;
import java.net.URL;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The page during a pause of Redis. The shop has the default timeout, because the pause is no outage with a longer one. */
@QuarkusTest
@WithTestResource(
        value = ShopBackends.class,
        initArgs = @ResourceArg(name = "redtier.command-timeout", value = "500ms"))
@Slow
class PagePauseIT {
    /** The pause and the wait for the recovery end by the clock, even if a busy machine has stalled the test. */
    private static final int ATTEMPTS = 3;

    /** Presses a button, and resolves to each message that the page shows until the simulation has ended. */
    private static final String PRESS = """
            new Promise(resolve => {
              const button = document.querySelector('[data-trouble=%s]'), messages = new Set();
              new MutationObserver((changes, observer) => {
                messages.add(document.querySelector('#summary').textContent);
                if (button.ariaDisabled === 'true') return;
                observer.disconnect();
                resolve([...messages].join(' '));
              }).observe(document.body, {subtree: true, childList: true, attributes: true});
              button.click();
            })""";

    /** Resolves to the hits of products, after two refreshes, because the first may have been requested earlier. */
    private static final String HITS = """
            new Promise(resolve => {
              let refreshes = 0;
              new MutationObserver(() => {
                const row = [...document.querySelectorAll('#caches tr')].find(row => row.cells[0].innerText === 'products');
                if (++refreshes === 2) resolve(row.cells[1].innerText.replaceAll(',', ''));
              }).observe(document.querySelector('#traffic-chart'), {childList: true});
            })""";

    @TestHTTPResource("/")
    URL page;

    @Test
    void aPauseShowsTheOutageAndThenHits() {
        try (Chromium browser = Chromium.startOrSkip()) {
            ShopBackends.awaitConnected();
            browser.call("Page.navigate", Map.of("url", page.toString()));
            awaitAvailable(browser);
            browser.evaluate(PRESS.formatted("visitors"));

            String messages = "";
            String outcome = "";
            long hits = 0;
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                awaitAvailable(browser);
                long before = browser.evaluate(HITS).asLong();
                messages = browser.evaluate(PRESS.formatted("pause")).asText();
                hits = browser.evaluate(HITS).asLong() - before;
                outcome = browser.text("[data-trouble=pause] ~ .outcome");
                if (messages.contains("unavailable") && outcome.contains("Recovered")) {
                    break;
                }
            }

            assertThat(messages).as("the messages during the pause").contains("Redis shop/shop is unavailable");
            assertThat(browser.evaluate("[...document.querySelectorAll('#traffic-chart rect')]"
                                    + ".some(band => band.getBoundingClientRect().width > 0)")
                            .asBoolean())
                    .as("the chart has a band")
                    .isTrue();
            assertThat(outcome)
                    .containsSubsequence("With the pause", "bypassed the cache", "Recovered")
                    .endsWith("1,000 requests, 0 database queries, 1,000 hits.");
            assertThat(hits).as("hits since the pause began").isGreaterThanOrEqualTo(1000);
            awaitAvailable(browser);
        }
    }

    private static void awaitAvailable(Chromium browser) {
        eventually("Redis is available")
                .untilAsserted(() -> assertThat(browser.text("#summary")).contains("Redis is available"));
    }
}
