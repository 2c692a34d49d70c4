package io.redtier.operator.rediscluster.users;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.RedisClusterConditions.UsersApplied;
import io.redtier.crds.rediscluster.AuthSpec;
import io.redtier.crds.rediscluster.RedisCluster;
import io.redtier.operator.acl.AclUser;
import io.redtier.operator.rediscluster.Specs;
import io.redtier.operator.rediscluster.users.SpecUsers.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What becomes of {@code spec.auth.users}. */
class SpecUsersTest {

    private final Map<String, String> passwords =
            Map.of("good", "open sesame", "bad", "tab\tinside", "empty", "", "foreign", "x");

    private SpecUsers read(String users) {
        RedisCluster cluster = Specs.standalone();
        cluster.getSpec().setAuth(Serialization.unmarshal("users:\n" + users, AuthSpec.class));
        return SpecUsers.read(cluster, this::secret);
    }

    private Secret secret(String name) {
        return !passwords.containsKey(name)
                ? null
                : new SecretBuilder()
                        .withNewMetadata()
                        .addToLabels(name.equals("foreign") ? Map.of() : Map.of("redtier.io/use", "allowed"))
                        .endMetadata()
                        .addToData(
                                "password",
                                Base64.getEncoder()
                                        .encodeToString(passwords.get(name).getBytes(StandardCharsets.UTF_8)))
                        .build();
    }

    @Test
    void aSecretThatDoesNotAllowItIsNamedWithTheCommandAndNothingOfWhatIsInIt() {
        SpecUsers given = read("""
                - {name: a, passwordSecretRef: {name: foreign, key: absent}, commands: ["+get"]}
                """);

        assertThat(given.undecided()).containsExactly("a");
        assertThat(given.problems())
                .containsExactly(new Problem(
                        UsersApplied.SECRET_NOT_ALLOWED,
                        "spec.auth.users[a].passwordSecretRef: the Secret foreign lacks the opt-in label; to"
                                + " allow its use, run: kubectl label secret foreign -n shop redtier.io/use=allowed"));
    }

    @Test
    void patternsAndCommandsBecomeRulesInTheirOrder() {
        SpecUsers given = read("""
                - name: reports
                  passwordSecretRef: {name: good}
                  commands: ["+@read", "-keys", "+config|get"]
                  keys: ["reports:*", "%R~catalog:*"]
                  channels: ["news:*"]
                """);

        assertThat(given.problems()).isEmpty();
        assertThat(given.users())
                .containsExactly(new AclUser(
                        "reports",
                        AclUser.hash("open sesame"),
                        List.of(
                                "~reports:*",
                                "%R~catalog:*",
                                "&news:*",
                                "-@all",
                                "+@read",
                                "-keys",
                                "+config|get",
                                "(~redtier:user:reports)")));
    }

    @Test
    void whoHasNoPasswordIsNamedAndTheOthersAreMade() {
        SpecUsers given = read("""
                - {name: a, passwordSecretRef: {name: absent, key: p}, commands: ["+get"]}
                - {name: b, passwordSecretRef: {name: good}, commands: ["+get"]}
                - {name: c, passwordSecretRef: {name: bad}, commands: ["+get"]}
                - {name: d, passwordSecretRef: {name: empty}, commands: ["+get"]}
                """);

        assertThat(given.users()).extracting(AclUser::name).containsExactly("b");
        assertThat(given.undecided()).containsExactlyInAnyOrder("a", "c", "d");
        assertThat(given.problems())
                .extracting(one -> one.reason().name())
                .containsExactly("SecretMissing", "PasswordRefused", "SecretMissing");
        assertThat(given.problems().get(0).message())
                .isEqualTo(
                        "spec.auth.users[a].passwordSecretRef: there is no Secret absent in namespace shop; create it:"
                                + " kubectl create secret generic absent -n shop --from-literal=p=<password>");
    }

    @Test
    void whatAnOlderCrdLetsPassIsRefusedHere() {
        SpecUsers given = read("""
                - {name: redtier-operator, passwordSecretRef: {name: good}, commands: ["+get"]}
                - {name: default, passwordSecretRef: {name: good}, commands: ["+get"]}
                - {name: two-words, passwordSecretRef: {name: good}, commands: ["+get"], keys: ["a allkeys"]}
                - {name: two-lines, passwordSecretRef: {name: good}, commands: ["+get\\nrequirepass x"]}
                """);

        assertThat(given.users()).isEmpty();
        assertThat(given.problems())
                .extracting(one -> one.reason().name())
                .containsOnly("Refused")
                .hasSize(4);
        assertThat(given.problems().get(3).message())
                .isEqualTo(
                        "spec.auth.users[two-lines]: \"+get?requirepass x\" contains a space or a control character; remove that character");
    }
}
