package io.redtier.testredis;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/** Implements {@link NeedsServers}. It skips each test separately, because a class that is skipped as a whole is not reported. */
final class InstalledServers implements BeforeEachCallback, InvocationInterceptor {

    @Override
    public void beforeEach(ExtensionContext context) {
        Stream.of(context.getRequiredTestClass(), context.getRequiredTestMethod())
                .flatMap(element -> Stream.ofNullable(element.getAnnotation(NeedsServers.class)))
                .flatMap(needs -> Arrays.stream(needs.value()))
                .forEach(ServerLine::assumeHere);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        for (Object argument : call.getArguments()) {
            if (argument instanceof ServerLine server) {
                server.assumeHere();
            }
        }
        invocation.proceed();
    }
}
