package io.redtier.sample.session;

import io.redtier.sample.database.Database;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Who can log in. Thread-safe; its calls block and throw DatabaseException. */
@ApplicationScoped
public class AccountTable {
    private final Database database;

    AccountTable(Database database) {
        this.database = database;
    }

    /** False if the name is taken. */
    boolean insert(String name, String passwordHash, String email) {
        return !database.query("""
                        INSERT INTO account (name, password_hash, email, display_name) VALUES (?, ?, ?, ?)
                        ON CONFLICT (name) DO NOTHING
                        RETURNING id""", columns -> 1, name, passwordHash, email, name)
                .isEmpty();
    }

    /** The hash of the password, if there is such an account and one can log in to it. */
    Optional<String> passwordHash(String name) {
        return database
                .query(
                        "SELECT password_hash FROM account WHERE name = ? AND password_hash IS NOT NULL",
                        columns -> columns.getString("password_hash"),
                        name)
                .stream()
                .findFirst();
    }

    /** Returns the mail address of an account. */
    public Optional<String> email(String name) {
        return database
                .query("SELECT email FROM account WHERE name = ?", columns -> columns.getString("email"), name)
                .stream()
                .findFirst();
    }

    /** Whether there is such an account. */
    boolean exists(String name) {
        return !database.query("SELECT 1 FROM account WHERE name = ?", columns -> 1, name)
                .isEmpty();
    }
}
