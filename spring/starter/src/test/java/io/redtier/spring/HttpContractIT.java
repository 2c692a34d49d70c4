package io.redtier.spring;

import io.redtier.runtime.Locked;
import io.redtier.runtime.testing.HttpContract;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

class HttpContractIT {
    @RestController
    static class BlockingRoutes {
        @GetMapping({"/contract/private", "/contract/limited"})
        public String plain() {
            return "ok";
        }

        @GetMapping("/contract/locked")
        @Locked("contract")
        public String locked() {
            return "ok";
        }

        @GetMapping("/contract/cached")
        @Cacheable(cacheNames = "contract", sync = true)
        public String cached() {
            return "ok";
        }
    }

    @RestController
    static class ReactiveRoutes {
        @GetMapping({"/contract/private", "/contract/limited"})
        public Mono<String> plain() {
            return Mono.just("ok");
        }

        @GetMapping("/contract/locked")
        @Locked("contract")
        public Mono<String> locked() {
            return Mono.just("ok");
        }

        @GetMapping("/contract/cached")
        @Cacheable(cacheNames = "contract", sync = true)
        public Mono<String> cached() {
            return Mono.just("ok");
        }
    }

    @Test
    void springMvc() throws Exception {
        verify(new SpringApplicationBuilder(Applications.Base.class, BlockingRoutes.class)
                .web(WebApplicationType.SERVLET));
    }

    @Test
    void webFlux() throws Exception {
        verify(new SpringApplicationBuilder(Applications.Base.class, ReactiveRoutes.class)
                .web(WebApplicationType.REACTIVE)
                .initializers(context -> ((GenericApplicationContext) context).registerBean(SpringWebFluxIT.netty())));
    }

    private static void verify(SpringApplicationBuilder builder) throws Exception {
        try (HttpContract contract = new HttpContract()) {
            RedtierBuilderCustomizer policies = redtier -> redtier.document(contract.policies());
            builder.initializers(context -> context.getBeanFactory().registerSingleton("policies", policies))
                    .properties(
                            "spring.main.banner-mode=off",
                            "server.address=127.0.0.1",
                            "server.port=0",
                            "redtier.command-timeout=10s");
            try (ConfigurableApplicationContext app = Applications.start(builder)) {
                contract.verify(
                        app.getEnvironment().getRequiredProperty("local.server.port", Integer.class), "unavailable");
            }
        }
    }
}
