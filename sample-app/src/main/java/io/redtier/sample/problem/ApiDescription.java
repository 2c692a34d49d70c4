package io.redtier.sample.problem;

import io.quarkus.smallrye.openapi.OpenApiFilter;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.OASFilter;
import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;

/**
 * Adds to the description of the API what holds for every endpoint: how it refuses, and an example for each value whose own
 * endpoint gives none. A name means the same thing wherever it stands.
 */
@OpenApiFilter(stages = OpenApiFilter.RunStage.BUILD)
public class ApiDescription implements OASFilter {
    private static final Map<String, Object> EXAMPLES = Map.ofEntries(
            Map.entry("id", "7"),
            Map.entry("orderId", "o-1"),
            Map.entry("userId", "ann"),
            Map.entry("amountCents", 900),
            Map.entry("name", "Green tea"),
            Map.entry("priceCents", 450),
            Map.entry("version", 1),
            Map.entry("limit", "20"),
            Map.entry("after", "0"),
            Map.entry("currency", "USD"),
            Map.entry("If-Match", "\"1\""));

    private static final Problem INVALID = InputChecks.refusal("limit", "write a whole number from 1 to 100");
    private static final Problem TOO_MANY = Problem.of(
                    "rate-limit-exceeded", "Too many requests", 429, "limit per-user is used up; try again in 41 s")
            .with("limit", "per-user")
            .with("retryAfterSeconds", 41);
    private static final Problem UNAVAILABLE = Problem.of(
            "database-unavailable",
            "Database unavailable",
            503,
            "the database cannot be reached at the moment; try again in 2 s");

    @Override
    public void filterOpenAPI(OpenAPI api) {
        if (api.getPaths() == null) {
            return;
        }
        if (api.getComponents() == null) {
            api.setComponents(OASFactory.createComponents());
        }
        api.getComponents()
                .addSchema("Problem", schema())
                .addResponse("Invalid", response("The request is wrong; errors names each field", INVALID))
                .addResponse("TooManyRequests", response("Over a limit; Retry-After says when to try again", TOO_MANY))
                .addResponse("Unavailable", response("For a moment; Retry-After says when to try again", UNAVAILABLE));
        api.getPaths().getPathItems().forEach((path, item) -> item.getOperations()
                .values()
                .forEach(operation -> complete(operation, api.getComponents().getSchemas())));
    }

    private static void complete(Operation operation, Map<String, Schema> schemas) {
        if (operation.getResponses() == null) {
            operation.setResponses(OASFactory.createAPIResponses());
        }
        Map.of("400", "Invalid", "429", "TooManyRequests", "503", "Unavailable").forEach((status, name) -> {
            APIResponse own = operation.getResponses().getAPIResponse(status);
            if (own == null || own.getContent() == null) {
                operation
                        .getResponses()
                        .addAPIResponse(status, OASFactory.createAPIResponse().ref(name));
            }
        });
        if (operation.getParameters() != null) {
            operation.getParameters().forEach(ApiDescription::illustrate);
        }
        if (operation.getRequestBody() != null && operation.getRequestBody().getContent() != null) {
            operation.getRequestBody().getContent().getMediaTypes().values().forEach(body -> illustrate(body, schemas));
        }
    }

    private static void illustrate(Parameter parameter) {
        Object example = EXAMPLES.get(parameter.getName());
        if (parameter.getExample() == null && parameter.getExamples() == null && example != null) {
            parameter.setExample(example);
        }
    }

    private static void illustrate(MediaType body, Map<String, Schema> schemas) {
        Schema schema = body.getSchema();
        if (schema != null && schema.getRef() != null) {
            schema = schemas.get(schema.getRef().substring(schema.getRef().lastIndexOf('/') + 1));
        }
        if (schema == null || schema.getProperties() == null) {
            return;
        }
        schema.getProperties().forEach((name, property) -> {
            Object example = EXAMPLES.get(name);
            if (example != null
                    && property.getRef() == null
                    && (property.getExamples() == null || property.getExamples().isEmpty())) {
                property.setExamples(List.of(example));
            }
        });
    }

    private static APIResponse response(String description, Problem example) {
        return OASFactory.createAPIResponse()
                .description(description)
                .content(OASFactory.createContent()
                        .addMediaType(
                                Problem.MEDIA_TYPE,
                                OASFactory.createMediaType()
                                        .schema(OASFactory.createSchema().ref("Problem"))
                                        .example(asMap(example))));
    }

    private static Map<String, Object> asMap(Problem problem) {
        Map<String, Object> members = new java.util.LinkedHashMap<>();
        members.put("type", problem.type());
        members.put("title", problem.title());
        members.put("status", problem.status());
        members.put("detail", problem.detail());
        members.putAll(problem.members());
        return members;
    }

    private static Schema schema() {
        Schema text = type(Schema.SchemaType.STRING);
        return type(Schema.SchemaType.OBJECT)
                .description("RFC 9457; what was wrong, and what to do next")
                .addProperty("type", text)
                .addProperty("title", text)
                .addProperty("status", type(Schema.SchemaType.INTEGER))
                .addProperty("detail", text)
                .addProperty(Correlation.KEY, text)
                .addProperty(
                        "errors",
                        type(Schema.SchemaType.ARRAY)
                                .items(type(Schema.SchemaType.OBJECT)
                                        .addProperty("field", text)
                                        .addProperty("remedy", text)));
    }

    private static Schema type(Schema.SchemaType type) {
        return OASFactory.createSchema().type(List.of(type));
    }
}
