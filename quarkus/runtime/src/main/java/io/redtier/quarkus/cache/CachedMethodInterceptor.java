package io.redtier.quarkus.cache;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quarkus.cache.runtime.CacheInterceptor;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.Priority;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionStage;

/** Tells the cache which type a {@code @CacheResult} method returns, because Quarkus passes it only a key and a loader. */
@CachedMethod
@Interceptor
// After the interceptors that invalidate, and before that of @CacheResult.
@Priority(CacheInterceptor.BASE_PRIORITY + 1)
public class CachedMethodInterceptor {
    private static final ThreadLocal<InvocationContext> CALLED = new ThreadLocal<>();

    @AroundInvoke
    Object announce(InvocationContext call) throws Exception {
        CALLED.set(call);
        try {
            return call.proceed();
        } finally {
            CALLED.remove();
        }
    }

    /** Returns the call on whose behalf the cache is read, once; null if the application reads it directly. */
    static InvocationContext takeCall() {
        InvocationContext call = CALLED.get();
        CALLED.remove();
        return call;
    }

    /** Returns the type of what is cached of a method's result. */
    public static JavaType valueType(Method method) {
        JavaType returned = TypeFactory.defaultInstance().constructType(method.getGenericReturnType());
        boolean later = returned.hasRawClass(Uni.class) || returned.isTypeOrSubTypeOf(CompletionStage.class);
        return later ? returned.containedTypeOrUnknown(0) : returned;
    }
}
