package io.redtier.prices;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;

/** Starts the app. */
@SpringBootApplication
@EnableCaching
public class PricesApplication {
    public static void main(String[] arguments) {
        SpringApplication.run(PricesApplication.class, arguments);
    }
}
