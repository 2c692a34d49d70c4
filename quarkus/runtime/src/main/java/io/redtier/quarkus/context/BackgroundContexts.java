package io.redtier.quarkus.context;

import io.quarkus.arc.InjectableContext.ContextState;
import io.vertx.core.Context;
import io.vertx.core.impl.ContextInternal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Creates Vert.x contexts for work that outlives its request. Stateless. */
public final class BackgroundContexts {
    private static final String MDC_KEY = "io.quarkus.vertx.core.runtime.VertxMDC";

    private BackgroundContexts() {}

    /** Returns a context with the same event loop and locals, but without CDI scopes, sessions and connections. */
    public static ContextInternal detach(Context caller) {
        ContextInternal original = (ContextInternal) caller;
        ContextInternal detached = original.unwrap().duplicate();
        original.localContextData().forEach((key, value) -> {
            if (MDC_KEY.equals(key) && value instanceof Map<?, ?> mdc) {
                detached.localContextData().put(key, new ConcurrentHashMap<>(mdc));
            } else if (!endsWithRequest(key, value)) {
                detached.localContextData().put(key, value);
            }
        });
        return detached;
    }

    /** Compares names, because Hibernate Reactive, Panache and the SQL clients are optional. */
    private static boolean endsWithRequest(Object key, Object value) {
        String keyName = key instanceof String name ? name : key.getClass().getName();
        return value instanceof ContextState
                || value instanceof Context
                || keyName.contains("hibernate")
                || keyName.equals("propagatable_connection");
    }
}
