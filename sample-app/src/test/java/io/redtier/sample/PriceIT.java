package io.redtier.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.common.WithTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@WithTestResource(ShopBackends.class)
class PriceIT {
    @BeforeEach
    void connected() {
        ShopBackends.awaitConnected();
    }

    private static ValidatableResponse put(byte[] file) {
        return ShopUser.anybody()
                .contentType("application/octet-stream")
                .body(file)
                .put("/admin/prices")
                .then();
    }

    private static ValidatableResponse product(int id) {
        return ShopUser.anybody().get("/api/v1/products/" + id).then();
    }

    @Test
    void pricesOfAFileReplaceThoseOfTheDatabaseAndTheCache() {
        product(981).statusCode(200);
        put("id;price\n981;12,34\n982;0,05\n".getBytes(StandardCharsets.UTF_8))
                .statusCode(200)
                .body("products", equalTo(2), "changed", equalTo(2));
        product(981).body("priceCents", equalTo(1234));

        put("id;price\n981;99\n999999;1\n".getBytes(StandardCharsets.UTF_8))
                .statusCode(400)
                .body("detail", containsString("line 3, id '999999'"));
        product(981).body("priceCents", equalTo(1234));
    }

    @Test
    void whatIsExportedIsTextAndCanBeImported() {
        ShopUser.anybody()
                .body("{\"name\": \"=1+1\", \"priceCents\": 450}")
                .put("/api/v1/products/983")
                .then()
                .statusCode(200);
        byte[] file = ShopUser.anybody()
                .get("/admin/prices")
                .then()
                .statusCode(200)
                .extract()
                .asByteArray();
        assertThat(new String(file, StandardCharsets.UTF_8)).contains("983,'=1+1,4.50");
        put(file).statusCode(200).body("changed", equalTo(0));
    }
}
