package io.redtier.operator.externalredis;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.crds.SecretRef;
import io.redtier.crds.UseConsent;
import io.redtier.crds.externalredis.ExternalAddresses;
import io.redtier.crds.externalredis.ExternalAuth;
import io.redtier.crds.externalredis.ExternalRedis;
import io.redtier.crds.externalredis.ExternalRedisSpec;
import io.redtier.crds.externalredis.ExternalSentinel;
import io.redtier.crds.externalredis.ExternalTls;
import io.redtier.crds.externalredis.LoginSecretRef;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.connection.Requester;
import io.redtier.operator.connection.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How an ExternalRedis is logged in to, out of the Secrets that its spec names. Immutable.
 *
 * @param redis how to log in to data nodes; empty if no password is needed
 * @param sentinels the same for sentinels
 * @param certificates the entries {@code ca.crt}, {@code tls.crt} and {@code tls.key}, as far as they are given
 * @param transport how all of them are spoken to
 * @param problems why some of that is missing, each with its field and what to do
 */
public record ExternalAccess(
        Optional<Login> redis,
        Optional<Login> sentinels,
        Map<String, String> certificates,
        Transport transport,
        List<String> problems) {

    private static final String AUTHORITY = "ca.crt";
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";

    /** @param user null for the default one */
    public record Login(String user, String password) {

        @Override
        public String toString() {
            return "Login[" + user + "]"; // never the password
        }
    }

    /** @param secrets finds a Secret in the namespace of the ExternalRedis by its name; null if there is none */
    public static ExternalAccess of(ExternalRedis external, Function<String, Secret> secrets) {
        return new Reading(external.getMetadata().getNamespace(), secrets).of(external.getSpec());
    }

    /** The names of the Secrets that a spec needs. */
    public static Stream<String> secrets(ExternalRedisSpec spec) {
        return Stream.of(
                        loginRef(spec).map(LoginSecretRef::getName),
                        sentinelRef(spec).map(LoginSecretRef::getName),
                        tls(spec).map(ExternalTls::getSecretRef).map(SecretRef::getName))
                .flatMap(Optional::stream);
    }

    private static Optional<LoginSecretRef> loginRef(ExternalRedisSpec spec) {
        return Optional.ofNullable(spec.getAuth()).map(ExternalAuth::getSecretRef);
    }

    private static Optional<LoginSecretRef> sentinelRef(ExternalRedisSpec spec) {
        return Optional.ofNullable(spec.getSentinel()).map(ExternalSentinel::getSecretRef);
    }

    private static Optional<ExternalTls> tls(ExternalRedisSpec spec) {
        return Optional.ofNullable(spec.getTls()).filter(tls -> !Boolean.FALSE.equals(tls.getEnabled()));
    }

    /** Collects what is missing. */
    private static final class Reading {

        private final String namespace;
        private final Function<String, Secret> secrets;
        private final List<String> problems = new ArrayList<>();

        Reading(String namespace, Function<String, Secret> secrets) {
            this.namespace = namespace;
            this.secrets = secrets;
        }

        ExternalAccess of(ExternalRedisSpec spec) {
            Optional<Login> redis = loginRef(spec).flatMap(ref -> login("spec.auth.secretRef", ref));
            Optional<Login> sentinels = sentinelRef(spec).flatMap(ref -> login("spec.sentinel.secretRef", ref));
            Map<String, String> certificates = new TreeMap<>();
            Transport transport = Transport.PLAIN;
            if (tls(spec).isPresent()) {
                Optional.ofNullable(tls(spec).get().getSecretRef()).ifPresent(ref -> read(ref, certificates));
                transport = Transport.tls(
                        certificates.getOrDefault(AUTHORITY, ""),
                        ExternalAddresses.host(ExternalAddresses.endpoints(spec).get(0)),
                        certificates.getOrDefault(CERTIFICATE, "") + certificates.getOrDefault(KEY, ""));
            }
            return new ExternalAccess(
                    redis,
                    sentinels,
                    Map.copyOf(certificates),
                    transport.onBehalfOf(new Requester(namespace, spec.getAccess())),
                    List.copyOf(problems));
        }

        private Optional<Login> login(String field, LoginSecretRef ref) {
            return secret(field, ref.getName()).flatMap(secret -> {
                // Fields that the schema would have filled count as their defaults.
                String passwordKey = Optional.ofNullable(ref.getPasswordKey()).orElse("password");
                String usernameKey = Optional.ofNullable(ref.getUsernameKey()).orElse("username");
                Optional<String> password = PasswordEntry.read(secret, passwordKey);
                if (password.isEmpty()) {
                    problems.add(field + ".passwordKey: the Secret " + ref.getName() + " has no key " + passwordKey
                            + "; use one of its keys: " + keys(secret));
                }
                return password.map(found ->
                        new Login(PasswordEntry.read(secret, usernameKey).orElse(null), found));
            });
        }

        private void read(SecretRef ref, Map<String, String> certificates) {
            String field = "spec.tls.secretRef";
            secret(field, ref.getName()).ifPresent(secret -> {
                for (String entry : List.of(AUTHORITY, CERTIFICATE, KEY)) {
                    PasswordEntry.read(secret, entry).ifPresent(value -> certificates.put(entry, value + "\n"));
                }
                if (!certificates.containsKey(AUTHORITY)) {
                    problems.add(field + ": the Secret " + ref.getName() + " has no key " + AUTHORITY
                            + "; add the certificate of the CA that signed the server certificates");
                } else if (certificates.containsKey(CERTIFICATE) != certificates.containsKey(KEY)) {
                    problems.add(field + ": the Secret " + ref.getName() + " has only one of " + CERTIFICATE + " and "
                            + KEY + "; add the other, or remove it if clients need no certificate");
                }
            });
        }

        private Optional<Secret> secret(String field, String name) {
            Secret secret = secrets.apply(name);
            if (secret == null) {
                problems.add(field + ": there is no Secret " + name + " in namespace " + namespace
                        + " with the opt-in label; create it, then label it: "
                        + UseConsent.command("secret", name, namespace));
            } else if (!UseConsent.isGiven(secret)) {
                problems.add(field + ": the Secret " + name + " lacks the opt-in label; to allow its use, run: "
                        + UseConsent.command("secret", name, namespace));
                return Optional.empty();
            }
            return Optional.ofNullable(secret);
        }

        private static String keys(Secret secret) {
            return secret.getData() == null
                    ? "none"
                    : String.join(
                            ", ", secret.getData().keySet().stream().sorted().toList());
        }
    }
}
