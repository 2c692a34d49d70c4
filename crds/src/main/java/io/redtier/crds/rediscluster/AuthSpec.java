package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crdv2.generator.v1.SchemaCustomizer;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.MapLists;
import java.util.List;
import lombok.Data;

/** Who may log in. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.enabled) || self.enabled || !has(self.passwordSecretRef)",
        message = "passwordSecretRef has no effect with enabled: false; remove it, or set enabled: true",
        fieldPath = ".passwordSecretRef")
@ValidationRule(
        value = "!has(self.enabled) || self.enabled || !has(self.users) || size(self.users) == 0",
        message =
                "users have no effect with enabled: false, because every client then has full access; remove users, or "
                        + "set enabled: true",
        fieldPath = ".users")
@ValidationRule(
        value = "!has(self.enabled) || self.enabled || !has(self.bindingUser)",
        message = "bindingUser has no effect with enabled: false; remove it, or set enabled: true",
        fieldPath = ".bindingUser")
@ValidationRule(
        value = "!has(self.enabled) || self.enabled || !(has(self.defaultUser) || has(self.allowRestore))",
        message = "defaultUser and allowRestore have no effect with enabled: false; remove them, or set enabled: true")
@SchemaCustomizer(value = MapLists.class, input = "users[name]")
@Data
public class AuthSpec {

    /** The user with all permissions where the user default is restricted. */
    public static final String ADMINISTRATOR = "redtier-admin";

    @JsonPropertyDescription("Whether clients must authenticate with a password. Default: true.")
    @Default("true")
    private Boolean enabled;

    @JsonPropertyDescription(
            "The password of the default user. Default: the operator generates a password and stores it in the Secret"
                    + " <name>-auth.")
    private SecretKeyRef passwordSecretRef;

    // No default in the schema: the API server would fill it in for objects that it has stored before, too.
    @JsonPropertyDescription(
            "The user whose credentials are in the Secret <name>-binding. Client: a user for apps that can access all"
                    + " data but cannot reconfigure the server. Administrator: the user with all permissions. Default:"
                    + " the user that the Secret already has, and Client for a new RedisCluster.")
    private BindingUser bindingUser;

    @JsonPropertyDescription(
            "The permissions of the user default, as which clients without a username log in. Client: those of the user"
                    + " for apps; default then accepts the passwords of passwordSecretRef and of the Secret <name>-binding, and"
                    + " administrators use redtier-admin from the Secret <name>-auth. Immutable. Default: Administrator.")
    private BindingUser defaultUser;

    @JsonPropertyDescription(
            "Rotation of the passwords that the operator generates, including those of workloads. Default: passwords "
                    + "are rotated only on request.")
    private RotationSpec rotation;

    @JsonPropertyDescription(
            "ACL users in addition to the default user, each with its name and permissions. A change reaches every "
                    + "Redis node within seconds and does not close the connections of other users. Default: none.")
    @Size(max = 64)
    private List<UserSpec> users;

    @JsonPropertyDescription(
            "Whether the user for apps may run RESTORE, which Spring Session and Redisson need to rename keys in Cluster"
                    + " mode, and whether that user and workloads may run BF.LOADCHUNK and CF.LOADCHUNK. A crafted payload can"
                    + " crash or take over the server. Default: false, but LOADCHUNK is allowed if the users'"
                    + " Secret lacks deny-loadchunk.")
    private Boolean allowRestore;

    /** Returns whether the user default has the permissions of apps. */
    public boolean restrictsDefaultUser() {
        return defaultUser == BindingUser.Client;
    }
}
