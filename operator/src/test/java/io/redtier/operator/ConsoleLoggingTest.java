package io.redtier.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.bootstrap.logging.InitialConfigurator;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Test;

class ConsoleLoggingTest {

    @Test
    void aTestWithoutQuarkusHasAHandlerAndTheLevelOfTheOperator() {
        Logger log = Logger.getLogger(ConsoleLoggingTest.class);

        assertThat(InitialConfigurator.DELAYED_HANDLER.getHandlers()).isNotEmpty();
        assertThat(log.isInfoEnabled()).isTrue();
        assertThat(log.isDebugEnabled()).isFalse();
    }
}
