package io.redtier.spring.json;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for the JSON of jobs and write-behind changes.
 *
 * @param writeWithApplicationMapper Whether the application's JSON mapper writes jobs, their results and write-behind changes. Consumers without that mapper may not read that JSON.
 */
@ConfigurationProperties("redtier.payloads")
public record RedtierPayloadProperties(
        @DefaultValue("false") boolean writeWithApplicationMapper) {}
