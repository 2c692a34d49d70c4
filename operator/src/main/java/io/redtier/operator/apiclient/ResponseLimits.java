package io.redtier.operator.apiclient;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Abandons a list that is too large to buffer: a page, or the unpaged lists in progress for one namespace. Thread-safe. */
final class ResponseLimits implements Interceptor {

    /** The largest page of a list, because the client buffers a whole page in the heap. */
    static final long PAGE_BYTES = 3 << 20;

    private static final Pattern NAMESPACED_LIST = Pattern.compile(".*/v\\d\\w*/namespaces/([^/]+)/([^/]+)");

    private final long bytesPerNamespace;
    private final Map<String, Long> inProgress = new ConcurrentHashMap<>();

    ResponseLimits(long bytesPerNamespace) {
        this.bytesPerNamespace = bytesPerNamespace;
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> next, HttpRequest request) {
        if (!request.method().equals("GET")
                || String.valueOf(request.uri().getRawQuery()).contains("watch=true")) {
            return next;
        }
        if (AdaptivePages.limit(request.uri()) > 1) {
            return new Limited(next, new AtomicLong()::addAndGet, PAGE_BYTES, "the page is too large");
        }
        if (request.uri().getPath().endsWith("/v1/pods") && AdaptivePages.limit(request.uri()) == 0) {
            return new Limited(next, new AtomicLong()::addAndGet, bytesPerNamespace, "the list of pods is too large");
        }
        Matcher list = NAMESPACED_LIST.matcher(request.uri().getPath());
        if (AdaptivePages.limit(request.uri()) == 1 || !list.matches()) {
            return next;
        }
        String namespace = list.group(1);
        return new Limited(
                next,
                bytes -> add(namespace, bytes),
                bytesPerNamespace,
                "the " + list.group(2) + " of namespace " + namespace + " exceed the " + (bytesPerNamespace >> 20)
                        + " MiB that the operator reads at a time; delete some, or raise -Xmx in the chart's javaOptions");
    }

    private long add(String namespace, long bytes) {
        Long total = inProgress.merge(namespace, bytes, (before, more) -> before + more == 0 ? null : before + more);
        return total == null ? 0 : total;
    }

    static final class ResponseTooLargeException extends KubernetesClientException {

        ResponseTooLargeException(String message) {
            super(message);
        }
    }

    /** Counts the bytes of one response, on its event loop. */
    private static final class Limited implements AsyncBody.Consumer<List<ByteBuffer>> {

        private final AsyncBody.Consumer<List<ByteBuffer>> next;
        private final LongUnaryOperator addToTotal;
        private final long limit;
        private final String problem;
        private final AtomicLong counted = new AtomicLong();
        private boolean started;

        Limited(AsyncBody.Consumer<List<ByteBuffer>> next, LongUnaryOperator addToTotal, long limit, String problem) {
            this.next = next;
            this.addToTotal = addToTotal;
            this.limit = limit;
            this.problem = problem;
        }

        @Override
        public void consume(List<ByteBuffer> buffers, AsyncBody body) throws Exception {
            long bytes = buffers.stream().mapToLong(ByteBuffer::remaining).sum();
            long total = addToTotal.applyAsLong(bytes);
            counted.addAndGet(bytes);
            if (!started || body.done().isDone()) {
                started = true;
                var unused = body.done().handle((none, error) -> addToTotal.applyAsLong(-counted.getAndSet(0)));
            }
            if (total > limit) {
                body.done().completeExceptionally(new ResponseTooLargeException(problem));
                body.cancel();
            } else {
                next.consume(buffers, body);
            }
        }

        @Override
        public <U> U unwrap(Class<U> target) {
            return next.unwrap(target);
        }
    }
}
