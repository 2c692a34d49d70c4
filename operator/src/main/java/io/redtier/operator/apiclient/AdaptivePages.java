package io.redtier.operator.apiclient;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.redtier.operator.apiclient.ResponseLimits.ResponseTooLargeException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Asks for fewer objects per page while they are large, because the API server cannot limit a page's bytes. Of large Secrets
 * and ConfigMaps, it lists only the metadata, so that they do not delay the operator's start. Thread-safe.
 */
final class AdaptivePages implements HttpClient {

    private static final Pattern LIMIT = Pattern.compile("(?<=[?&]limit=)\\d{1,9}");

    private static final Pattern DATA_KINDS = Pattern.compile(".*/(secrets|configmaps)");
    private static final int FIRST_DATA_LIMIT = 16;
    private static final String ONLY_METADATA =
            "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

    private final HttpClient http;
    private final Cache<String, Integer> reducedLimits =
            Caffeine.newBuilder().expireAfterWrite(Duration.ofMinutes(1)).build();

    AdaptivePages(HttpClient http) {
        this.http = http;
    }

    /** Returns the number of objects that a request asks for, or 0 if it is not for a page. */
    static int limit(URI uri) {
        Matcher limit = LIMIT.matcher(uri.toString());
        return limit.find() ? Integer.parseInt(limit.group()) : 0;
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, Class<T> type) {
        int wanted = limit(request.uri());
        if (wanted <= 1) {
            return http.sendAsync(request, type);
        }
        String list = request.uri().toString().replaceFirst("(?<=[?&])continue=[^&]*&", "");
        boolean isData = wanted == BoundedStore.PAGE_OBJECTS
                && DATA_KINDS.matcher(request.uri().getPath()).matches();
        int limit = Objects.requireNonNullElse(reducedLimits.getIfPresent(list), isData ? FIRST_DATA_LIMIT : wanted);
        HttpRequest page = ((StandardHttpRequest) request)
                .newBuilder()
                .uri(LIMIT.matcher(request.uri().toString()).replaceFirst(Integer.toString(limit)))
                .build();
        return http.sendAsync(page, type)
                .thenApply(response -> {
                    if (limit < wanted && response.body() instanceof byte[] body) {
                        boolean hasRoom = body.length < ResponseLimits.PAGE_BYTES / 2;
                        reducedLimits.put(list, Math.min(wanted, hasRoom ? 2 * limit : limit));
                    }
                    return response;
                })
                .exceptionallyCompose(error -> {
                    if (limit == 1 || !mayBeTooLarge(error)) {
                        return CompletableFuture.failedFuture(error);
                    }
                    reducedLimits.put(list, Math.max(1, limit / 8));
                    return isData ? metadataPage(request, type, list) : sendAsync(request, type);
                });
    }

    private <T> CompletableFuture<HttpResponse<T>> metadataPage(HttpRequest request, Class<T> type, String list) {
        HttpRequest page = ((StandardHttpRequest) request)
                .newBuilder()
                .setHeader("Accept", ONLY_METADATA)
                .build();
        return http.sendAsync(page, type)
                .thenApply(response -> {
                    reducedLimits.invalidate(list);
                    return response;
                })
                .exceptionallyCompose(error ->
                        mayBeTooLarge(error) ? sendAsync(request, type) : CompletableFuture.failedFuture(error));
    }

    private static boolean mayBeTooLarge(Throwable error) {
        return error.getCause() instanceof ResponseTooLargeException || error.getCause() instanceof TimeoutException;
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytes(
            HttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        return http.consumeBytes(request, consumer);
    }

    @Override
    public DerivedClientBuilder newBuilder() {
        return http.newBuilder();
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return http.newWebSocketBuilder();
    }

    @Override
    public HttpRequest.Builder newHttpRequestBuilder() {
        return http.newHttpRequestBuilder();
    }

    @Override
    public boolean isClosed() {
        return http.isClosed();
    }

    @Override
    public void close() {
        http.close();
    }
}
