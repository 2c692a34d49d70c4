package io.redtier.runtime.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Selects the responses of an app that a sidecar caches.
 *
 * @param methods   requests that are answered from the cache: GET, and HEAD if it is named, too
 * @param paths     patterns such as {@code /api/products/*}; at least one
 * @param vary      request headers whose values responses differ by, besides those that the responses name themselves
 * @param cacheMode which responses are cached where the app does not say whom they are for; null: the policy does not
 *                  say, which means {@link CacheMode#Anonymous}
 * @param identityHeaders request headers that identify a user, even if they are known to be neutral
 * @param neutralHeaders further request headers that identify nobody, so that a request with them is anonymous
 * @param ignoreQueryParameters the query parameters that are left out of the key; a name that ends with {@code *} is a prefix
 * @param ignoreReloads whether a request's demand for a fresher response is ignored
 */
public record HttpCaching(
        List<String> methods,
        List<String> paths,
        List<String> vary,
        @JsonInclude(JsonInclude.Include.NON_NULL) CacheMode cacheMode,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> identityHeaders,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> neutralHeaders,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> ignoreQueryParameters,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ignoreReloads) {
    /** Gains a parameter with each new setting. Only the sidecar uses these settings, and reads them from a document. */
    @ApiStatus.Internal
    public HttpCaching {
        methods = List.copyOf(methods);
        paths = List.copyOf(paths);
        vary = List.copyOf(vary);
        identityHeaders = List.copyOf(identityHeaders);
        neutralHeaders = List.copyOf(neutralHeaders);
        ignoreQueryParameters = List.copyOf(ignoreQueryParameters);
    }

    /** Which responses are cached where the app does not say whom they are for. */
    public enum CacheMode {
        /** None: only what the app's headers mark as cacheable is cached. */
        OriginHeaders,
        /** Those to requests that have only neutral headers. */
        Anonymous,
        /** All, as if cookies changed nothing; but for answers to requests with {@code Authorization}, a token or a secret. */
        All
    }

    /** The mode in force. */
    public CacheMode cacheModeOrDefault() {
        return cacheMode == null ? CacheMode.Anonymous : cacheMode;
    }
}
