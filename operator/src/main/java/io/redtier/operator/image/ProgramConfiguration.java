package io.redtier.operator.image;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;

/** Passes the JSON configuration to a program of the sidecar image. Pure. */
public final class ProgramConfiguration {

    private ProgramConfiguration() {}

    /**
     * Returns the variables with the configuration. Programs ignore unknown settings, which is not acceptable for a
     * security setting. Such a configuration goes into a second variable, which images before 1.0.0 do not read. These
     * images fail to parse the first variable, and their error message quotes the remedy in it.
     *
     * @param requiredSetting the field that an image before 1.0.0 would ignore; empty if there is none
     */
    public static List<EnvVar> environment(String variable, String json, Optional<String> requiredSetting) {
        if (requiredSetting.isEmpty()) {
            return List.of(new EnvVar(variable, json, null));
        }
        String remedy = requiredSetting.get()
                + " needs a sidecar image of version 1.0.0 or later; update the chart value injection.image";
        return List.of(
                new EnvVar(variable, Serialization.asJson(remedy), null), new EnvVar(variable + "_V2", json, null));
    }
}
