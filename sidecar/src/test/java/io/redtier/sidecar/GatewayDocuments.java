package io.redtier.sidecar;

import io.redtier.runtime.document.PolicyDocument;
import io.redtier.runtime.document.PolicyDocuments;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Builds the policy documents of a rate limit service and of a workload behind the gateway. */
final class GatewayDocuments {
    private final JsonObject clusters;
    private final JsonObject limits = new JsonObject();
    private final JsonObject policies = new JsonObject();
    private final JsonArray routes = new JsonArray();

    GatewayDocuments(String redis, String unreachableRedis) {
        clusters = new JsonObject().put("shop/shop", cluster(redis)).put("shop/down", cluster(unreachableRedis));
    }

    GatewayDocuments(JsonObject cluster) {
        clusters = new JsonObject().put("shop/shop", cluster);
    }

    private static JsonObject cluster(String address) {
        return new JsonObject().put("mode", "Standalone").put("endpoints", JsonArray.of(address));
    }

    /** Parses JSON that uses single quotes. */
    static JsonObject json(String text) {
        return new JsonObject(text.replace('\'', '"'));
    }

    /** Adds a limit of two requests per hour and client address, changed by the given fields. */
    GatewayDocuments limit(String policy, String name, String fields) {
        limits.put(
                policy + "/" + name,
                json("{'cluster':'shop/shop','algorithm':'FixedWindow','rate':{'limit':2,'window':'1h'},'key':[{'from':'ClientIp'}]}")
                        .put("policy", "shop/" + policy)
                        .put("keyPrefix", "rl:shop:" + policy + ":" + name + ":")
                        .mergeIn(json(fields)));
        return this;
    }

    GatewayDocuments settings(String policy, String fields) {
        policies.put("shop/" + policy, json(fields));
        return this;
    }

    /** Adds a route for a path prefix of shop.example.com, targeted by the policy unless that is null. */
    GatewayDocuments route(String prefix, String policy) {
        routes.add(json("{'name':'HTTPRoute/r','group':'public','hosts':['shop.example.com'],'matches':[{'path':'"
                        + prefix + "'}]}")
                .put("policies", policy == null ? JsonArray.of() : JsonArray.of("shop/" + policy)));
        return this;
    }

    /** Adds a policy that targets the Gateway, which listens on these hosts. */
    GatewayDocuments gateway(String hosts, String policy) {
        routes.add(json("{'name':'Gateway/public','group':'all','hosts':['" + hosts + "'],'policies':['shop/" + policy
                + "']}"));
        return this;
    }

    byte[] ofService(long generation) {
        return document("RateLimitService", generation, limits)
                .put("gateway", new JsonObject().put("policies", policies).put("routes", routes))
                .toBuffer()
                .getBytes();
    }

    /** Returns the document of a Deployment that one policy targets. */
    PolicyDocument ofWorkload(String policy) {
        JsonObject own = new JsonObject();
        limits.stream()
                .filter(limit -> limit.getKey().startsWith(policy + "/"))
                .forEach(limit -> own.put(limit.getKey().substring(policy.length() + 1), limit.getValue()));
        return PolicyDocuments.read(document("Deployment", 1, own).toBuffer().getBytes());
    }

    private JsonObject document(String kind, long generation, JsonObject entries) {
        return json("{'schemaVersion':1,'workload':{'namespace':'shop','kind':'" + kind + "','name':'gateway'}}")
                .put("generation", generation)
                .put(
                        "clusters",
                        entries.encode().contains("shop/down")
                                ? clusters
                                : JsonObject.of("shop/shop", clusters.getValue("shop/shop")))
                .put("limits", entries);
    }
}
