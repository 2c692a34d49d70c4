package io.redtier.operator.rediscluster.users;

import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.acl.ClientUser;
import io.redtier.operator.rediscluster.model.ClusterSpec;
import io.redtier.operator.rediscluster.model.PasswordSources;
import io.redtier.operator.rediscluster.model.Passwords;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The user default of {@code spec.auth.defaultUser: Client}: a second name for the user for apps. Stateless. */
final class RestrictedDefaultUser {

    private static final Pattern LINE = Pattern.compile("(?m)^user default on #([0-9a-f]{64}) ");

    private RestrictedDefaultUser() {}

    /**
     * Returns a copy of the user for apps among {@code users}, which also accepts the password with this hash.
     *
     * @param hash the hash of the user-provided password, or that of the user for apps
     */
    static AclUser of(List<AclUser> users, String hash) {
        AclUser client = users.stream()
                .filter(user -> user.name().equals(ClientUser.NAME))
                .findFirst()
                .orElseThrow();
        return new AclUser(Passwords.DEFAULT_USER, hash, client.rules())
                .accepting(hash.equals(client.passwordHash()) ? null : client.passwordHash());
    }

    /** Returns the first password hash of the user default; empty if that user is the administrator. */
    static Optional<String> hash(RedisCluster cluster, AclUser client, String before, PasswordSources sources) {
        if (!ClusterSpec.restrictsDefaultUser(cluster)) {
            return Optional.empty();
        }
        Optional<String> provided = cluster.getSpec().getAuth().getPasswordSecretRef() == null
                ? Optional.empty()
                : sources.given().map(AclUser::hash).or(() -> hashIn(before));
        return Optional.of(provided.orElse(client.passwordHash()));
    }

    /** Returns the first password hash in a configuration file, so that apps can log in while their Secret is missing. */
    static Optional<String> hashIn(String file) {
        return LINE.matcher(file).results().findFirst().map(match -> match.group(1));
    }
}
