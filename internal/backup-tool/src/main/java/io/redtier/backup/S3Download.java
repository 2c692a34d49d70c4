package io.redtier.backup;

import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/** Reads an object, and resumes after a broken connection as long as the download makes progress. Not thread-safe. */
final class S3Download extends InputStream {

    private static final int ATTEMPTS_WITHOUT_PROGRESS = 3;

    private final S3Client client;
    private final String bucket;
    private final String key;
    private final GetObjectResponse object;
    private ResponseInputStream<GetObjectResponse> body;
    private long position;

    S3Download(S3Client client, String bucket, String key) {
        this.client = client;
        this.bucket = bucket;
        this.key = key;
        this.body = client.getObject(request -> request.bucket(bucket).key(key));
        this.object = body.response();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (object.contentLength() == null || position == object.contentLength()) {
            return body.read(bytes, offset, length);
        }
        Exception failure = null;
        for (int attempt = 0; attempt < ATTEMPTS_WITHOUT_PROGRESS; attempt++) {
            try {
                if (attempt > 0) {
                    resume();
                }
                int count = body.read(bytes, offset, length);
                if (count >= 0) {
                    position += count;
                    return count;
                }
            } catch (IOException | SdkException e) {
                failure = e;
            }
        }
        throw new IOException(
                "the download of " + key + " stopped after " + position + " of " + object.contentLength()
                        + " bytes" + (failure == null ? "" : " (" + new S3Errors(client, bucket).quote(failure) + ")")
                        + "; check the connection to the object store",
                S3Errors.loggable(failure));
    }

    private void resume() throws IOException {
        body.abort();
        body = client.getObject(request ->
                request.bucket(bucket).key(key).ifMatch(object.eTag()).range("bytes=" + position + "-"));
        if (!Objects.equals(body.response().contentLength(), object.contentLength() - position)) {
            throw new IOException("the object store does not support range requests");
        }
    }

    /** GZIPInputStream looks for a further member only if bytes are available. */
    @Override
    public int available() throws IOException {
        return object.contentLength() == null ? body.available() : Long.signum(object.contentLength() - position);
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
