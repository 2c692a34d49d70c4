package io.redtier.operator.status;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.redtier.crds.conditions.StatusCondition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.luaj.vm2.Globals;
import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.compiler.LuaC;
import org.luaj.vm2.lib.BaseLib;
import org.luaj.vm2.lib.jse.CoerceJavaToLua;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the health checks of docs/argocd-health.yaml. As in Argo CD, they cannot use Lua's string library. */
public final class ArgoCdHealth {

    private ArgoCdHealth() {}

    /** Returns the health of an object of generation 1 that has this phase (may be null) and these conditions. */
    public static String of(String kind, String phase, List<StatusCondition> conditions) {
        Map<String, Object> status = new HashMap<>();
        status.put("phase", phase);
        status.put("observedGeneration", 1);
        status.put("conditions", Conditions.merge(null, conditions, 1L, Instant.EPOCH));
        return of(
                kind,
                Serialization.asJson(Map.of("kind", kind, "metadata", Map.of("generation", 1), "status", status)));
    }

    /** Returns the health of an object, given as YAML or JSON, in the form {@code status: message}. */
    public static String of(String kind, String object) {
        Globals lua = new Globals();
        lua.load(new BaseLib());
        LuaC.install(lua);
        lua.set("obj", toLua(parse(object)));
        LuaValue health = lua.load(script(kind)).call();
        return health.get("status").checkjstring() + ": "
                + health.get("message").checkjstring();
    }

    private static String script(String kind) {
        try {
            Map<?, ?> patch = (Map<?, ?>) parse(Files.readString(Path.of("../docs/argocd-health.yaml")));
            return (String) ((Map<?, ?>) patch.get("data")).get("resource.customizations.health.redtier.io_" + kind);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object parse(String yaml) {
        return new Load(LoadSettings.builder().build()).loadFromString(yaml);
    }

    private static LuaValue toLua(Object value) {
        LuaTable table = new LuaTable();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, entry) -> table.set(key.toString(), toLua(entry)));
        } else if (value instanceof List<?> list) {
            list.forEach(item -> table.set(table.length() + 1, toLua(item)));
        } else {
            return CoerceJavaToLua.coerce(value);
        }
        return table;
    }
}
