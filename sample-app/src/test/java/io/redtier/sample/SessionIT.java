package io.redtier.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItems;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.redtier.testredis.Slow;
import io.restassured.http.Cookie;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class SessionIT {
    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    @Test
    void aLoginLastsUntilOneLogsOutHereOrEverywhere() {
        ShopUser ann = ShopUser.open("ann");
        Cookie cookie = ShopUser.login(ann.name(), ShopUser.PASSWORD).getDetailedCookie(ShopUser.COOKIE);
        assertThat(cookie.isHttpOnly()).isTrue();
        assertThat(cookie.isSecured()).isTrue();
        assertThat(cookie.getSameSite()).isEqualToIgnoringCase("Lax");
        assertThat(cookie.getPath()).isEqualTo("/");
        assertThat(cookie.getMaxAge()).isEqualTo(24 * 60 * 60);

        ShopUser phone = ShopUser.login(ann.name());
        ShopUser tablet = ShopUser.login(ann.name());
        ann.request().get("/api/v1/session").then().statusCode(200).body("user", equalTo(ann.name()));

        phone.request().delete("/api/v1/session").then().statusCode(204);
        phone.request().get("/api/v1/session").then().statusCode(401);
        tablet.request().get("/api/v1/session").then().statusCode(200);

        ann.request().delete("/api/v1/session?everywhere=true").then().statusCode(204);
        tablet.request().get("/api/v1/session").then().statusCode(401);
        ShopUser.login(ann.name()).request().get("/api/v1/session").then().statusCode(200);
    }

    @Test
    void aPageOfSomebodyElseChangesNothing() {
        ShopUser ann = ShopUser.open("ann");
        for (String token : new String[] {"", "guessed"}) {
            ShopUser.anybody()
                    .cookie(ShopUser.COOKIE, ann.session())
                    .header("X-CSRF-Token", token)
                    .delete("/api/v1/session?everywhere=true")
                    .then()
                    .statusCode(403)
                    .body("detail", containsString("csrfToken"));
        }
        ann.request().get("/api/v1/session").then().statusCode(200);
        ShopUser.anybody()
                .contentType("text/plain")
                .body("{\"name\": \"ann\", \"password\": \"x\"}")
                .post("/api/v1/session")
                .then()
                .statusCode(415);
    }

    @Test
    @Slow
    void nobodyLearnsWhoHasAnAccount() {
        ShopUser ann = ShopUser.open("ann");
        String wrong = refusal(ann.name());
        for (String name : new String[] {"nobody", "{x}", "customer-1"}) {
            assertThat(refusal(name)).isEqualTo(wrong);
        }
        ShopUser.login(ann.name(), "x".repeat(5000)).then().statusCode(401);
        ShopUser.anybody()
                .body("{\"name\": \"Ann B\", \"password\": \"secret\", \"email\": \"ann\"}")
                .post("/api/v1/accounts")
                .then()
                .statusCode(400)
                .body("errors.field", hasItems("name", "password", "email"))
                .body(org.hamcrest.Matchers.not(containsString("secret")));
    }

    @Test
    void aNameIsThatOfAGuestUntilItHasAnAccountAndRedisIsNotAskedEachTime() {
        String name = "guest-" + UUID.randomUUID();
        double before = knownNames();
        for (int i = 0; i < 10; i++) {
            ShopUser.anybodyAs(name).get("/api/v1/feed").then().statusCode(200);
        }
        assertThat(knownNames() - before).isGreaterThanOrEqualTo(9);
        ShopUser.anybody()
                .body("{\"name\": \"%s\", \"password\": \"%s\", \"email\": \"a@example.com\"}"
                        .formatted(name, ShopUser.PASSWORD))
                .post("/api/v1/accounts")
                .then()
                .statusCode(201);
        ShopUser.anybodyAs(name).get("/api/v1/feed").then().statusCode(401);
    }

    /** How often this instance knew itself whether a name has an account. */
    private static double knownNames() {
        Number near = ShopUser.anybody()
                .get("/figures")
                .path("instances[0].meters.'redtier.cache.calls'.account-names.near_hit");
        return near == null ? 0 : near.doubleValue();
    }

    /** What a wrong password is answered, but for what each answer has of its own. */
    private static String refusal(String name) {
        return ShopUser.login(name, "wrong")
                .then()
                .statusCode(401)
                .extract()
                .asString()
                .replaceAll("\"correlationId\":\"[^\"]+\"", "");
    }

    @Test
    void ofTwoChangesOfOneVersionTheSecondIsRefused() {
        ShopUser ann = ShopUser.open("ann");
        String body = "{\"displayName\": \"<b>Ann</b>\", \"email\": \"ann@example.com\"}";
        String tag = ann.request().get("/api/v1/profile").header("ETag");
        ann.request().body(body).put("/api/v1/profile").then().statusCode(428);
        ann.request()
                .header("If-Match", tag)
                .body(body)
                .put("/api/v1/profile")
                .then()
                .statusCode(200)
                .body("displayName", equalTo("<b>Ann</b>"));
        ann.request()
                .header("If-Match", tag)
                .body(body)
                .put("/api/v1/profile")
                .then()
                .statusCode(412)
                .body("currentVersion", equalTo(2));
        ann.request()
                .header("If-Match", tag)
                .body("{\"displayName\": \"a\\nBcc: x\", \"email\": \"a@b, c@d\"}")
                .put("/api/v1/profile")
                .then()
                .statusCode(400)
                .body("errors.field", hasItems("displayName", "email"));
    }
}
