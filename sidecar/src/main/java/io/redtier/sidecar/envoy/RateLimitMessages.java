package io.redtier.sidecar.envoy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.redtier.runtime.problem.ProblemDocument;
import io.redtier.runtime.proxy.ProxyRateLimiter;
import io.redtier.sidecar.check.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads {@code RateLimitRequest} and writes {@code RateLimitResponse} by field number. The generated classes would add
 * 30 MB to the image, so only the tests use them. Pure functions.
 */
final class RateLimitMessages {
    private static final int REQUEST_DESCRIPTORS = 2;
    private static final int DESCRIPTOR_ENTRIES = 1;
    /** Of both {@code RateLimitDescriptor.Entry} and {@code HeaderValue}. */
    private static final int KEY = 1;

    private static final int VALUE = 2;
    /** Of both {@code RateLimitResponse} and {@code DescriptorStatus}. */
    private static final int CODE = 1;

    private static final int RESPONSE_STATUSES = 2;
    private static final int RESPONSE_HEADERS = 3;
    private static final int REQUEST_HEADERS = 4;
    private static final int RAW_BODY = 5;
    private static final int OK = 1;
    private static final int OVER_LIMIT = 2;

    private RateLimitMessages() {}

    /**
     * A call's descriptors.
     *
     * @param descriptors their number
     * @param entries     the entries of all descriptors
     */
    record Request(int descriptors, List<Map.Entry<String, String>> entries) {}

    /** @throws IOException if the bytes are not a protobuf message */
    static Request read(byte[] bytes, int offset) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        int descriptors = 0;
        while (advanceTo(in, REQUEST_DESCRIPTORS)) {
            descriptors++;
            int outer = in.pushLimit(in.readRawVarint32());
            while (advanceTo(in, DESCRIPTOR_ENTRIES)) {
                entries.add(entry(in));
            }
            in.popLimit(outer);
        }
        return new Request(descriptors, entries);
    }

    /** Skips fields up to the next nested message with this number; returns false at the end of the message. */
    private static boolean advanceTo(CodedInputStream in, int field) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (isDelimited(tag, field)) {
                return true;
            }
            in.skipField(tag);
        }
        return false;
    }

    /** Invalid UTF-8, which a client can put into a header, is replaced and is not an error. */
    private static Map.Entry<String, String> entry(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        String key = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (isDelimited(tag, KEY)) {
                key = in.readString();
            } else if (isDelimited(tag, VALUE)) {
                value = in.readString();
            } else {
                in.skipField(tag);
            }
        }
        in.popLimit(outer);
        return Map.entry(key, value);
    }

    private static boolean isDelimited(int tag, int field) {
        return WireFormat.getTagFieldNumber(tag) == field
                && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    /**
     * Returns the response for a verdict.
     *
     * @param descriptors the number of descriptors in the call; each gets the overall code as its status
     */
    static ByteString write(Verdict verdict, int descriptors, boolean grpcClient) {
        int code = verdict.isAllowed() ? OK : OVER_LIMIT;
        ByteString.Output bytes = ByteString.newOutput(256);
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 256);
        try {
            out.writeEnum(CODE, code);
            for (int i = 0; i < descriptors; i++) {
                startMessage(out, RESPONSE_STATUSES, CodedOutputStream.computeEnumSize(CODE, code));
                out.writeEnum(CODE, code);
            }
            for (Map.Entry<String, String> header : verdict.headers().entrySet()) {
                writeHeader(out, RESPONSE_HEADERS, header.getKey(), header.getValue());
            }
            if (verdict.isAllowed()) {
                if (verdict.hasTicket()) {
                    writeHeader(out, REQUEST_HEADERS, ProxyRateLimiter.TICKET_HEADER, verdict.ticket());
                }
            } else if (grpcClient) {
                // Envoy sends the body of a local reply to a gRPC client as grpc-message.
                out.writeString(RAW_BODY, verdict.problem().detail());
            } else {
                writeHeader(out, RESPONSE_HEADERS, "Content-Type", ProblemDocument.MEDIA_TYPE);
                out.writeString(RAW_BODY, verdict.problem().json());
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteString();
    }

    private static void writeHeader(CodedOutputStream out, int field, String name, String value) throws IOException {
        startMessage(
                out,
                field,
                CodedOutputStream.computeStringSize(KEY, name) + CodedOutputStream.computeStringSize(VALUE, value));
        out.writeString(KEY, name);
        out.writeString(VALUE, value);
    }

    private static void startMessage(CodedOutputStream out, int field, int size) throws IOException {
        out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeUInt32NoTag(size);
    }
}
