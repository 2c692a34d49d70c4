package io.redtier.sample.session;

import io.quarkus.elytron.security.common.BcryptUtil;
import io.redtier.runtime.Cache;
import io.redtier.runtime.Redtier;
import io.redtier.sample.problem.InputChecks;
import jakarta.enterprise.context.ApplicationScoped;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Accounts and their passwords, of which only hashes are kept. Thread-safe; its calls block. */
@ApplicationScoped
public class Accounts {
    /** Of no password: an unknown name takes as long as a wrong password, so that nobody learns who has an account. */
    private final String nobody;

    private final int bcryptCost;
    private final AccountTable table;
    private final Cache<Boolean> names;

    Accounts(
            AccountTable table,
            Redtier redtier,
            @ConfigProperty(name = "accounts.bcrypt-cost", defaultValue = "10") int bcryptCost) {
        this.bcryptCost = bcryptCost;
        this.nobody = BcryptUtil.bcryptHash(Tokens.next(), bcryptCost);
        this.table = table;
        this.names = redtier.cache("account-names", Boolean.class);
    }

    /**
     * An account to be opened.
     *
     * @param name     1 to 64 small letters, digits and {@code . _ -}
     * @param password 12 to 72 bytes
     * @param email    where mail for the user goes
     */
    record NewAccount(String name, String password, String email) {
        private static final Pattern NAME = Pattern.compile("[a-z0-9._-]{1,64}");
        /** As browsers take it in a field of type email. */
        private static final Pattern EMAIL = Pattern.compile(
                "[A-Za-z0-9.!#$%&'*+/=?^_`{|}~-]{1,64}@[A-Za-z0-9](?:[A-Za-z0-9.-]{0,187}[A-Za-z0-9])?");

        private static final int SHORTEST_PASSWORD = 12;
        /** The algorithm looks at no more. */
        private static final int LONGEST_PASSWORD = 72;

        void checkInto(InputChecks checks) {
            int length = password == null ? 0 : password.getBytes(StandardCharsets.UTF_8).length;
            checks.check(isName(name), "name", name, "write 1 to 64 small letters, digits and . _ -")
                    .check(
                            length >= SHORTEST_PASSWORD && length <= LONGEST_PASSWORD,
                            "password",
                            // What was typed is shown to nobody.
                            password == null ? null : "of " + length + " bytes",
                            "write " + SHORTEST_PASSWORD + " to " + LONGEST_PASSWORD + " bytes, such as four words")
                    .check(
                            email != null && EMAIL.matcher(email).matches(),
                            "email",
                            email,
                            "write an address such as ann@example.com");
        }

        /** Whether an account can have this name. */
        static boolean isName(String text) {
            return text != null && NAME.matcher(text).matches();
        }

        @Override
        public String toString() {
            return "account " + name;
        }
    }

    /** Whether there is an account of this name. */
    public boolean exists(String name) {
        return NewAccount.isName(name)
                && names.get(name, key -> table.exists(key) ? true : null)
                        .asOptional()
                        .isPresent();
    }

    /** Opens an account; false if the name is taken. */
    boolean open(NewAccount account) {
        boolean opened =
                table.insert(account.name(), BcryptUtil.bcryptHash(account.password(), bcryptCost), account.email());
        names.invalidate(account.name());
        return opened;
    }

    /** Whether this is the password of this account. Slow on purpose. */
    boolean isRight(String name, String password) {
        String hash = table.passwordHash(name).orElse(nobody);
        return BcryptUtil.matches(password, hash) && !hash.equals(nobody);
    }
}
