package io.redtier.operator;

import io.quarkus.bootstrap.logging.InitialConfigurator;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the log of tests that do not start Quarkus. Until Quarkus starts, its log manager enables every level and prints nothing.
 * Quarkus then replaces these settings.
 */
public final class ConsoleLogging implements TestExecutionListener {

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (InitialConfigurator.DELAYED_HANDLER.isActivated()) {
            return;
        }
        Logger.getLogger("").setLevel(Level.INFO);
        InitialConfigurator.DELAYED_HANDLER.setHandlers(new Handler[] {InitialConfigurator.createDefaultHandler()});
    }
}
