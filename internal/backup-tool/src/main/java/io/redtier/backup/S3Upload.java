package io.redtier.backup;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;
import software.amazon.awssdk.utils.Md5Utils;

/**
 * Uploads a file whose size nobody knows yet, in parts: a part is sent when it is full. Nothing is stored unless {@link #complete}
 * is called. Every request carries Content-MD5, which buckets with Object Lock require. Not thread-safe.
 */
final class S3Upload extends OutputStream {
    private static final Logger LOG = LoggerFactory.getLogger(S3Upload.class);
    /** There may be 10,000 parts, so a file has 160 GB at most. */
    private static final int PART = 16 << 20;

    private final S3Client client;
    private final String bucket;
    private final String key;
    private final String kmsKeyId;
    private final List<CompletedPart> parts = new ArrayList<>();
    private ByteArrayOutputStream part = new ByteArrayOutputStream();
    private String upload;
    private boolean done;

    /** @param kmsKeyId the key for server-side encryption; null for the bucket's default */
    S3Upload(S3Client client, String bucket, String key, String kmsKeyId) {
        this.client = client;
        this.bucket = bucket;
        this.key = key;
        this.kmsKeyId = kmsKeyId;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        // Cloudflare R2 requires that all parts but the last have the same size.
        for (int written = 0; written < length; ) {
            int count = Math.min(length - written, PART - part.size());
            part.write(bytes, offset + written, count);
            written += count;
            if (part.size() == PART) {
                send();
            }
        }
    }

    private void send() {
        if (upload == null) {
            upload = client.createMultipartUpload(request -> request.bucket(bucket)
                            .key(key)
                            .serverSideEncryption(encryption())
                            .ssekmsKeyId(kmsKeyId))
                    .uploadId();
        }
        int number = parts.size() + 1;
        byte[] content = part.toByteArray();
        String tag = client.uploadPart(
                        request -> request.bucket(bucket)
                                .key(key)
                                .uploadId(upload)
                                .partNumber(number)
                                .contentMD5(Md5Utils.md5AsBase64(content)),
                        RequestBody.fromBytes(content))
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        part = new ByteArrayOutputStream();
    }

    /** Makes the file appear. */
    void complete() throws StorageException {
        if (upload == null) {
            byte[] content = part.toByteArray();
            client.putObject(
                    request -> request.bucket(bucket)
                            .key(key)
                            .serverSideEncryption(encryption())
                            .ssekmsKeyId(kmsKeyId)
                            .contentMD5(Md5Utils.md5AsBase64(content)),
                    RequestBody.fromBytes(content));
        } else {
            if (part.size() > 0) {
                send();
            }
            client.completeMultipartUpload(request ->
                    request.bucket(bucket).key(key).uploadId(upload).multipartUpload(all -> all.parts(parts)));
        }
        done = true;
        if (kmsKeyId != null) {
            requireEncryption();
        }
    }

    private ServerSideEncryption encryption() {
        return kmsKeyId == null ? null : ServerSideEncryption.AWS_KMS;
    }

    /** Some S3-compatible services ignore the headers that request encryption. */
    private void requireEncryption() throws StorageException {
        if (client.headObject(request -> request.bucket(bucket).key(key)).serverSideEncryption() != encryption()) {
            client.deleteObject(request -> request.bucket(bucket).key(key));
            throw new StorageException(
                    "the object store did not encrypt " + key + " in bucket " + bucket
                            + " with a KMS key, so the file was deleted; use a store that supports SSE-KMS, or remove s3.kmsKeyId",
                    null);
        }
    }

    /** Without {@link #complete} the storage is told to forget what it has. */
    @Override
    public void close() {
        if (!done && upload != null) {
            try {
                client.abortMultipartUpload(
                        request -> request.bucket(bucket).key(key).uploadId(upload));
            } catch (SdkException e) {
                // A later backup tries again, and why the upload failed is what counts.
                LOG.warn("cannot remove the uploaded parts of {}: {}", key, new S3Errors(client, bucket).quote(e));
            }
        }
    }
}
