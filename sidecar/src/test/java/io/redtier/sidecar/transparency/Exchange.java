package io.redtier.sidecar.transparency;

import java.io.IOException;
import java.util.List;

/**
 * What a client and the app send, and in which order.
 *
 * @param abort how the app aborts, if the script says so; see {@link Wire#abort}
 */
record Exchange(
        Script script,
        Protocol client,
        Protocol app,
        Message request,
        List<Head> interim,
        Message response,
        int abort) {
    enum Protocol {
        HTTP_1_0,
        HTTP_1_1,
        HTTP_2
    }

    enum Script {
        /** The whole request, and then the whole response. */
        PLAIN,
        /** The head of the request exceeds the documented limit. */
        OVERSIZED_HEAD,
        /** The app sends each part when the client has received all before it. */
        EVENTS,
        /** After the heads, the client and the app take turns, as with WebSockets and bidirectional gRPC. */
        DIALOG,
        /** The app responds after the first part of the request, and wants no more. */
        REJECTS_UPLOAD,
        /** The app responds after the first part of the request, and then reads the rest. */
        RESPONDS_FIRST,
        ABORTS_BEFORE_HEAD,
        /** The app aborts immediately after the first part of its body. */
        ABORTS_IN_BODY,
        /** The app aborts when the client has received the first part of the body. */
        ABORTS_IN_STREAM,
        CLIENT_LEAVES_UPLOAD,
        /** The client pauses after the head of the response, and then leaves. */
        CLIENT_LEAVES_DOWNLOAD,
        CLIENT_PAUSES_UPLOAD,
        CLIENT_PAUSES_DOWNLOAD,
        APP_PAUSES
    }

    record Message(Head head, List<byte[]> parts, Head trailers) {
        boolean isHeadOnly() {
            return parts.isEmpty() && trailers.fields().isEmpty();
        }

        /** Returns the length of the first parts. */
        int length(int count) {
            return parts.stream().limit(count).mapToInt(part -> part.length).sum();
        }

        void writeTo(Wire wire) throws IOException {
            wire.writeHead(head, isHeadOnly());
            writeFrom(0, wire);
        }

        /** Writes the rest of the message, beginning with this part. */
        void writeFrom(int first, Wire wire) throws IOException {
            for (byte[] part : parts.subList(first, parts.size())) {
                wire.write(part);
            }
            if (!isHeadOnly()) {
                wire.end(trailers);
            }
        }

        @Override
        public String toString() {
            return head + ", parts " + parts.stream().map(part -> part.length).toList() + ", trailers " + trailers;
        }
    }

    @Override
    public String toString() {
        return script + ", client " + client + ", app " + app + ", abort " + abort + "\n  request  " + request
                + "\n  interim  " + interim + "\n  response " + response;
    }
}
