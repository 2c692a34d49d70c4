package io.redtier.spring;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the queue workers in an application.
 *
 * @param shutdownTimeout How long the shutdown waits for running jobs before it interrupts them, up to 24 h.
 */
@ConfigurationProperties("redtier.workers")
public record RedtierWorkerProperties(@DefaultValue("10s") Duration shutdownTimeout) {}
