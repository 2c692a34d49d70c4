package io.redtier.httprules.cache;

import io.redtier.runtime.document.LimitEntry;
import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names the request headers that identify a user. All names are in lower case. Pure functions. */
public final class IdentityHeaders {
    /** Sessions, API keys, and the headers in which proxies and gateways pass on an authenticated user. */
    static final List<String> COMMON = List.of(
            "cookie",
            "api-key",
            "apikey",
            "ocp-apim-subscription-key",
            "private-token",
            "x-access-token",
            "x-api-key",
            "x-goog-api-key",
            "x-id-token",
            "gap-auth",
            "kubeflow-userid",
            "teleport-jwt-assertion",
            "x-amzn-ava-user-context",
            "x-apigateway-api-userinfo",
            "x-email",
            "x-endpoint-api-userinfo",
            "x-forwarded-access-token",
            "x-forwarded-authorization",
            "x-forwarded-email",
            "x-forwarded-groups",
            "x-forwarded-preferred-username",
            "x-forwarded-user",
            "x-goog-iap-jwt-assertion",
            "x-remote-group",
            "x-remote-user",
            "x-user",
            "x-userinfo",
            "remote-email",
            "remote-groups",
            "remote-name",
            "remote-user",
            "client-cert",
            "ssl-client-cert",
            "ssl-client-subject-dn",
            "x-arr-clientcert",
            "x-client-cert",
            "x-forwarded-client-cert");

    /** The same for families of headers. */
    static final List<String> COMMON_PREFIXES = List.of(
            "cf-access-",
            "oidc-claim-",
            "tailscale-user-",
            "x-amzn-mtls-",
            "x-amzn-oidc-",
            "x-auth-",
            "x-authenticated-",
            "x-authentik-",
            "x-consumer-",
            "x-credential-",
            "x-forwarded-tls-client-cert",
            "x-goog-authenticated-user-",
            "x-jwt-",
            "x-ms-client-principal",
            "x-ms-token-",
            "x-pomerium-",
            "x-ssl-client-",
            "x-tenant",
            "x-user-",
            "x-vouch-",
            "x-webauth-");

    /** A policy marks these as secret to keep addresses out of Redis. Behind a proxy, every request has one. */
    private static final Set<String> CLIENT_ADDRESSES = Set.of(
            "cf-connecting-ip",
            "cf-connecting-ipv6",
            "client-ip",
            "cloudfront-viewer-address",
            "do-connecting-ip",
            "fastly-client-ip",
            "fly-client-ip",
            "forwarded",
            "true-client-ip",
            "x-appengine-user-ip",
            "x-azure-clientip",
            "x-azure-socketip",
            "x-client-ip",
            "x-cluster-client-ip",
            "x-envoy-external-address",
            "x-forwarded-for",
            "x-original-forwarded-for",
            "x-real-ip");

    /** Anonymous clients or their proxies send these too, so they identify no user even if a limit counts by them. */
    private static final Set<String> GENERAL = Set.of(
            "accept",
            "accept-charset",
            "accept-encoding",
            "accept-language",
            "cf-ipcountry",
            "cloudfront-viewer-asn",
            "cloudfront-viewer-country",
            "content-type",
            "host",
            "origin",
            "referer",
            "sec-ch-ua",
            "sec-ch-ua-mobile",
            "sec-ch-ua-platform",
            "user-agent",
            "via",
            "x-forwarded-host",
            "x-forwarded-port",
            "x-forwarded-proto",
            "x-requested-with");

    private IdentityHeaders() {}

    /** Returns the headers that a cache lists, and those that the limits of its workload count by. */
    public static List<String> of(List<String> listed, Collection<LimitEntry> limits) {
        Stream<String> counted = limits.stream()
                .flatMap(limit -> limit.key().stream())
                .filter(part -> part.from() == KeyPart.Source.Header)
                .map(part -> part.name().toLowerCase(Locale.ROOT))
                .filter(name -> !CLIENT_ADDRESSES.contains(name) && !GENERAL.contains(name))
                // A name that is known anyway must not change the keys of the cache.
                .filter(name -> COMMON_PREFIXES.stream().noneMatch(name::startsWith));
        return Stream.concat(listed.stream(), counted).toList();
    }

    /** Returns the headers that limits declare as a token or as a secret key part, except for {@code Authorization}. */
    public static SortedSet<String> secrets(Collection<LimitEntry> limits) {
        SortedSet<String> names = new TreeSet<>();
        for (LimitEntry limit : limits) {
            if (limit.jwt() != null) {
                names.add(limit.jwt().header().toLowerCase(Locale.ROOT));
            }
            for (KeyPart part : limit.key()) {
                if (part.secret() && part.from() == KeyPart.Source.Header) {
                    names.add(part.name().toLowerCase(Locale.ROOT));
                }
            }
        }
        names.removeAll(CLIENT_ADDRESSES);
        names.remove("authorization");
        return names;
    }
}
