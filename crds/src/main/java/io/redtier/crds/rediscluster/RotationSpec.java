package io.redtier.crds.rediscluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.redtier.crds.Durations;
import lombok.Data;

/** When the passwords that the operator makes are replaced. Every property is explained, with unit and default, by its description. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
        value = "!has(self.every) || !has(self.overlap) || !self.every.matches('" + Durations.PATTERN
                + "') || !self.overlap.matches('" + Durations.PATTERN
                + "') || duration(self.every) > duration(self.overlap)",
        message = "every must be longer than overlap; set for example every: 30d and overlap: 1h",
        fieldPath = ".every")
@Data
public class RotationSpec {

    @JsonPropertyDescription(
            "Interval between password rotations. Default: passwords are rotated only when the annotation "
                    + "redtier.io/rotate-passwords changes.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('1h') && duration(self) <= duration('8760h')",
            message = "use a duration from 1h to 365d, such as 30d")
    private String every;

    @JsonPropertyDescription(
            "How long the previous password remains valid after a rotation, for apps that still use it. Default: 1h.")
    @Pattern(Durations.PATTERN)
    @Size(max = Durations.MAX_LENGTH)
    @ValidationRule(
            value = Durations.VALID + " && duration(self) >= duration('5m') && duration(self) <= duration('720h')",
            message = "use a duration from 5m (the time for all pods to receive the new password) to 30d, such as 1h")
    @Default("1h")
    private String overlap;

    @JsonPropertyDescription(
            "Whether the operator closes the connections of all users except those of spec.auth.users when the overlap"
                    + " ends, so that a leaked password loses its access. Commands in progress fail, and clients must"
                    + " reconnect with the new password. Default: false.")
    private Boolean closeConnections;
}
