package io.redtier.operator.rediscluster.model;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.RandomPassword;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** The passwords of the users that a RedisCluster itself needs. Immutable. */
public final class InternalPasswords {

    /** Who has one. */
    public enum Owner {
        /** The operator. */
        OPERATOR("operator"),
        /** A replica that copies from its primary. */
        REPLICATION("replication"),
        /** A sentinel that watches nodes and talks to other sentinels. */
        SENTINEL("sentinel"),
        /** Probes, and the questions that a pod asks others before it serves. */
        PROBE("probe"),
        /** What the scripts of a pod change: whom the pod itself follows, and who takes over from it. */
        POD("pod"),
        /** What makes metrics of a node's own figures. */
        EXPORTER("exporter");

        private final String key;

        Owner(String key) {
            this.key = key;
        }

        /** The key of the password in the Secret, and the name of its file in a pod. */
        public String key() {
            return key;
        }

        /** The name to log in with. */
        public String user() {
            return AclUser.PREFIX + key;
        }
    }

    /** Key of the operator's own previous password, for nodes that were silent when it was replaced. */
    public static final String FORMER = "operator-previous";

    private static final Pattern USABLE = Pattern.compile("[A-Za-z0-9_=-]{16,512}");

    private final Map<Owner, String> passwords;
    private final Optional<String> former;

    private InternalPasswords(Map<Owner, String> passwords, Optional<String> former) {
        this.passwords = passwords;
        this.former = former;
    }

    /** New ones for all. */
    public InternalPasswords rotated() {
        Map<Owner, String> next = new EnumMap<>(Owner.class);
        passwords.keySet().forEach(owner -> next.put(owner, RandomPassword.next()));
        return new InternalPasswords(next, Optional.of(of(Owner.OPERATOR)));
    }

    /** The operator's own previous password, as long as nodes may know no other. */
    public Optional<String> former() {
        return former;
    }

    /** The same when no node may. */
    public InternalPasswords withoutFormer() {
        return former.isEmpty() ? this : new InternalPasswords(passwords, Optional.empty());
    }

    /** Those of {@code secret} (may be null); new ones where it has none, or none that files and scripts can hold. */
    public static InternalPasswords completed(Secret secret, InternalPasswords before) {
        Map<Owner, String> passwords = new EnumMap<>(Owner.class);
        for (Owner owner : Owner.values()) {
            passwords.put(
                    owner,
                    PasswordEntry.read(secret, owner.key())
                            .filter(InternalPasswords::isUsable)
                            .or(() -> Optional.ofNullable(before).map(known -> known.of(owner)))
                            .orElseGet(RandomPassword::next));
        }
        return new InternalPasswords(
                passwords,
                PasswordEntry.read(secret, FORMER)
                        .filter(InternalPasswords::isUsable)
                        .or(() -> Optional.ofNullable(before).flatMap(InternalPasswords::former)));
    }

    public String of(Owner owner) {
        return passwords.get(owner);
    }

    /** Configuration files of Sentinel and of Redis quote in different ways, so nothing that needs quotes is taken. */
    private static boolean isUsable(String password) {
        return USABLE.matcher(password).matches();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof InternalPasswords that
                && passwords.equals(that.passwords)
                && former.equals(that.former);
    }

    @Override
    public int hashCode() {
        return Objects.hash(passwords, former);
    }

    @Override
    public String toString() {
        return "InternalPasswords"; // never what they are
    }
}
