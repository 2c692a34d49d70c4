package io.redtier.spring.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.redtier.runtime.Redtier;
import io.redtier.spring.RedtierBuilderCustomizer;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/** Gives the library the application's JSON mapper, of Jackson 3 or else of Jackson 2. */
@AutoConfiguration
@ConditionalOnProperty(name = "redtier.enabled", matchIfMissing = true)
@EnableConfigurationProperties(RedtierPayloadProperties.class)
public class RedtierJsonAutoConfiguration {
    @Bean
    MapperCustomizer redtierJsonCustomizer(ApplicationContext context, RedtierPayloadProperties properties) {
        return new MapperCustomizer(context, properties);
    }

    /** Looks up the mapper late, because its modules may depend on beans that use Redtier. */
    static final class MapperCustomizer implements RedtierBuilderCustomizer, SmartInitializingSingleton, Ordered {
        private static final String JACKSON_3 = "tools.jackson.databind.json.JsonMapper";

        private final ApplicationContext context;
        private final RedtierPayloadProperties properties;
        private volatile Object mapper;

        MapperCustomizer(ApplicationContext context, RedtierPayloadProperties properties) {
            this.context = context;
            this.properties = properties;
        }

        @Override
        public void customize(Redtier.Builder builder) {
            builder.applicationMapper(() -> mapper == null ? lookUp() : mapper)
                    .writeWithApplicationMapper(properties.writeWithApplicationMapper());
        }

        /** Keeps the mapper for the shutdown, when changes are still flushed but beans are no longer available. */
        @Override
        public void afterSingletonsInstantiated() {
            mapper = lookUp();
        }

        /** Runs first, so that a customizer of the application can replace the settings. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        private Object lookUp() {
            ClassLoader loader = context.getClassLoader();
            Object jackson3 = ClassUtils.isPresent(JACKSON_3, loader)
                    ? context.getBeanProvider(ClassUtils.resolveClassName(JACKSON_3, loader))
                            .getIfUnique()
                    : null;
            if (jackson3 != null) {
                return jackson3;
            }
            ObjectMapper jackson2 = context.getBeanProvider(ObjectMapper.class).getIfUnique();
            return jackson2 != null
                            && JsonFactory.FORMAT_NAME_JSON.equals(
                                    jackson2.getFactory().getFormatName())
                    ? jackson2
                    : null;
        }
    }
}
