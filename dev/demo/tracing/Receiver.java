import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Receives OTLP over HTTP on a free loopback port, and decodes it with the official messages. Prints the port, and then a
 * line for each span with these tab-separated fields: trace, span, parent, service, name, links, attributes and events.
 */
public final class Receiver {
    private static final HexFormat HEX = HexFormat.of();

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/v1/traces", export -> {
            try (export) {
                ExportTraceServiceRequest.parseFrom(export.getRequestBody())
                        .getResourceSpansList()
                        .forEach(Receiver::print);
                export.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        System.out.println(server.getAddress().getPort());
    }

    private static void print(ResourceSpans batch) {
        String service = batch.getResource().getAttributesList().stream()
                .filter(attribute -> attribute.getKey().equals("service.name"))
                .map(attribute -> attribute.getValue().getStringValue())
                .collect(Collectors.joining());
        batch.getScopeSpansList().forEach(scope -> {
            for (Span span : scope.getSpansList()) {
                System.out.println(String.join(
                        "\t",
                        HEX.formatHex(span.getTraceId().toByteArray()),
                        HEX.formatHex(span.getSpanId().toByteArray()),
                        HEX.formatHex(span.getParentSpanId().toByteArray()),
                        service,
                        span.getName(),
                        span.getLinksList().stream()
                                .map(link -> HEX.formatHex(link.getSpanId().toByteArray()))
                                .collect(Collectors.joining(",")),
                        text(span.getAttributesList()) + " " + text(batch.getResource().getAttributesList()),
                        span.getEventsList().toString().replaceAll("\\s+", " ")));
            }
        });
    }

    private static String text(List<KeyValue> attributes) {
        return attributes.stream()
                .map(attribute -> attribute.getKey() + "="
                        + (attribute.getValue().hasIntValue()
                                ? attribute.getValue().getIntValue()
                                : attribute.getValue().getStringValue().replaceAll("\\s+", " ")))
                .collect(Collectors.joining(" "));
    }
}
