package io.redtier.prices;

import io.redtier.runtime.Locked;
import io.redtier.runtime.Queue;
import io.redtier.runtime.Redtier;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the same routes as {@code dev/kubernetes/prices/app.py}. */
@RestController
public class Prices {
    private final JdbcTemplate database;
    private final Queue<Integer> mails;

    Prices(JdbcTemplate database, Redtier redtier) {
        this.database = database;
        this.mails = redtier.queue("mails", Integer.class);
    }

    @GetMapping("/prices/{id}")
    @Cacheable("prices")
    public Integer price(@PathVariable int id) {
        return database.queryForObject("SELECT price FROM spring_prices WHERE id = ?", Integer.class, id);
    }

    @PutMapping("/prices/{id}")
    @Transactional
    @CacheEvict("prices")
    public void raisePrice(@PathVariable int id) {
        database.update("UPDATE spring_prices SET price = price + 1 WHERE id = ?", id);
    }

    @PostMapping("/orders/{id}")
    @Locked(value = "payment", key = "#id")
    public void order(@PathVariable int id) {
        mails.add(id);
    }

    @EventListener(ApplicationReadyEvent.class)
    public void sendMails() {
        mails.work(job -> {
            database.update("INSERT INTO spring_mails VALUES (?)", job.payload());
            job.progress(50);
        });
    }
}
