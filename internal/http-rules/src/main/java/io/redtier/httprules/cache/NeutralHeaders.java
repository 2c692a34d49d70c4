package io.redtier.httprules.cache;

import java.util.List;
import java.util.stream.Stream;

/**
 * The request headers that name no caller, in lower case. A request with any other header may be a user's.
 *
 * <p>A header that names a user, a session, a device, a tenant or a calling workload does not belong here. Families such as
 * {@code X-Forwarded-*} and {@code CF-*} have such members, so each name is complete. A change of these lists empties all
 * response caches; see {@link CredentialHeaders#fingerprint}.
 */
public final class NeutralHeaders {
    /**
     * Part of every cache key: the scheme, host and prefix that the client used, the gateway that it came through, and the
     * operator of a crawler. Apps answer differently by these headers without saying so in {@code Vary}.
     */
    public static final List<String> IN_KEY = names("""
            cdn-host cf-visitor cloudfront-forwarded-proto fastly-ssl fly-forwarded-port fly-forwarded-proto
            fly-forwarded-ssl from front-end-https x-amzn-apigateway-api-id x-azure-fdid x-envoy-internal
            x-envoy-original-host x-forwarded-host x-forwarded-path x-forwarded-port x-forwarded-prefix
            x-forwarded-proto x-forwarded-protocol x-forwarded-scheme x-forwarded-server x-forwarded-ssl x-host
            x-original-forwarded-host x-original-host x-scheme x-url-scheme
            """);

    /** The client's address. Of {@code Forwarded}, all other parts are in the cache key. */
    static final List<String> CLIENT_ADDRESSES = names("""
            cf-connecting-ip cf-connecting-ipv6 cf-pseudo-ipv4 client-ip cloudfront-viewer-address do-connecting-ip
            fastly-client-ip fly-client-ip forwarded true-client-ip x-appengine-user-ip x-azure-clientip
            x-azure-socketip x-client-ip x-cluster-client-ip x-envoy-external-address x-forwarded-for
            x-original-forwarded-for x-real-ip
            """);

    /** Negotiation, conditions and the connection. */
    private static final List<String> HTTP = names("""
            accept accept-charset accept-encoding accept-language cache-control connection content-length content-type
            date early-data expect host http2-settings if-match if-modified-since if-none-match if-range
            if-unmodified-since keep-alive max-forwards pragma priority proxy-connection range te transfer-encoding
            upgrade user-agent
            """);

    /** What a browser says about the request, the class of its device, and its network. */
    private static final List<String> BROWSERS = names("""
            access-control-request-headers access-control-request-method access-control-request-private-network
            alt-used available-dictionary device-memory dictionary-id dnt downlink dpr ect last-event-id origin
            purpose referer rtt save-data sec-ch-device-memory sec-ch-dpr sec-ch-prefers-color-scheme
            sec-ch-prefers-reduced-motion sec-ch-prefers-reduced-transparency sec-ch-ua sec-ch-ua-arch
            sec-ch-ua-bitness sec-ch-ua-form-factors sec-ch-ua-full-version sec-ch-ua-full-version-list
            sec-ch-ua-mobile sec-ch-ua-model sec-ch-ua-platform sec-ch-ua-platform-version sec-ch-ua-wow64
            sec-ch-viewport-height sec-ch-viewport-width sec-ch-width sec-fetch-dest sec-fetch-mode sec-fetch-site
            sec-fetch-storage-access sec-fetch-user sec-gpc sec-purpose sec-speculation-tags service-worker
            upgrade-insecure-requests viewport-width width x-moz x-purpose x-requested-with
            """);

    /** Hops, timing and routing of proxies and meshes, and the ticket of a gateway. */
    private static final List<String> PROXIES = names("""
            cdn-loop connect-time k-proxy-request l5d-dst-canonical redtier-counted surrogate-capability
            total-route-time via x-envoy-attempt-count x-envoy-decorator-operation x-envoy-expected-rq-timeout-ms
            x-envoy-is-timeout-retry x-envoy-original-path x-forwarded-proto-version x-nginx-proxy x-queue-start
            x-replaced-path x-request-start x-varnish
            """);

    /** Request IDs and trace context. Baggage is left out, because it often has a user's or a session's ID. */
    private static final List<String> TRACING = names("""
            b3 correlation-id elastic-apm-traceparent grpc-trace-bin newrelic ot-tracer-sampled ot-tracer-spanid
            ot-tracer-traceid postman-token request-id sentry-trace sw8 sw8-x traceparent tracestate uber-trace-id
            x-amzn-trace-id x-b3-flags x-b3-parentspanid x-b3-sampled x-b3-spanid x-b3-traceid x-client-trace-id
            x-cloud-trace-context x-correlation-id x-datadog-origin x-datadog-parent-id x-datadog-sampling-priority
            x-datadog-tags x-datadog-trace-id x-dynatrace x-instana-l x-instana-s x-instana-t x-kong-request-id
            x-ms-client-request-id x-ot-span-context x-request-id
            """);

    /** Request IDs, locations and device classes from load balancers and CDNs. */
    private static final List<String> CLOUDS = names("""
            akamai-origin-hop cdn-connectionid cdn-ja4 cdn-loopcount cdn-mobiledevice cdn-proxyver cdn-pullzoneid
            cdn-requestcountrycode cdn-requestid cdn-requeststatecode cdn-serverid cdn-serverzone cf-bot-score
            cf-connecting-o2o cf-device-type cf-ew-via cf-ipcity cf-ipcontinent cf-ipcountry cf-iplatitude
            cf-iplongitude cf-ja3-hash cf-ja4 cf-metro-code cf-postal-code cf-ray cf-region cf-region-code cf-timezone
            cf-verified-bot cf-warp-tag-id cloudfront-is-android-viewer cloudfront-is-desktop-viewer
            cloudfront-is-ios-viewer cloudfront-is-mobile-viewer cloudfront-is-smarttv-viewer
            cloudfront-is-tablet-viewer cloudfront-viewer-asn cloudfront-viewer-city cloudfront-viewer-country
            cloudfront-viewer-country-name cloudfront-viewer-country-region cloudfront-viewer-country-region-name
            cloudfront-viewer-header-count cloudfront-viewer-header-order cloudfront-viewer-http-version
            cloudfront-viewer-ja3-fingerprint cloudfront-viewer-ja4-fingerprint cloudfront-viewer-latitude
            cloudfront-viewer-longitude cloudfront-viewer-metro-code cloudfront-viewer-postal-code
            cloudfront-viewer-time-zone cloudfront-viewer-tls fastly-client fastly-ff fastly-orig-accept-encoding
            fastly-temp-xff fly-region fly-request-id fly-traceparent fly-tracestate x-akamai-config-log-detail
            x-akamai-device-characteristics x-akamai-edgescape x-amz-cf-id x-amzn-tls-cipher-suite x-amzn-tls-version
            x-appgw-trace-id x-azure-ja4-fingerprint x-azure-ref x-azure-requestchain x-fd-healthprobe x-timer
            x-vercel-forwarded-for x-vercel-id x-vercel-ip-as-number x-vercel-ip-city x-vercel-ip-continent
            x-vercel-ip-country x-vercel-ip-country-region x-vercel-ip-latitude x-vercel-ip-longitude
            x-vercel-ip-postal-code x-vercel-ip-timezone x-vercel-ja4-digest x-vercel-proxied-for
            """);

    static final List<String> ALL = Stream.of(IN_KEY, CLIENT_ADDRESSES, HTTP, BROWSERS, PROXIES, TRACING, CLOUDS)
            .flatMap(List::stream)
            .toList();

    private NeutralHeaders() {}

    private static List<String> names(String words) {
        return List.of(words.strip().split("\\s+"));
    }
}
