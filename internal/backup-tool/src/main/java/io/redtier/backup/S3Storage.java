package io.redtier.backup;

import io.redtier.backup.BackupConfig.Destination;
import io.redtier.runtime.contract.AddressRule;
import io.redtier.runtime.tls.PemContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Backups in a bucket of Amazon S3 or of a storage that speaks its protocol. Credentials come from the environment, else from the
 * cloud that this runs in. Thread-safe.
 */
final class S3Storage implements BackupStorage {
    private static final Logger LOG = LoggerFactory.getLogger(S3Storage.class);
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private final S3Client client;
    private final String bucket;
    private final String prefix;
    private final String kmsKeyId;
    private final S3Errors errors;

    private S3Storage(S3Client client, String bucket, String prefix, String kmsKeyId) {
        this.client = client;
        this.bucket = bucket;
        this.prefix = prefix;
        this.kmsKeyId = kmsKeyId;
        this.errors = new S3Errors(client, bucket);
    }

    /** @param addresses applies to a custom endpoint, and not to the services that provide credentials */
    static S3Storage of(Destination destination, AddressRule addresses) throws IOException {
        UrlConnectionHttpClient.Builder http =
                UrlConnectionHttpClient.builder().connectionTimeout(CONNECT).socketTimeout(SILENCE);
        if (destination.authority() != null) {
            TrustManager[] trusted = PemContext.trust(read(Path.of(destination.authority())));
            http.tlsTrustManagersProvider(() -> trusted);
        }
        S3ClientBuilder client = S3Client.builder()
                .region(Region.of(destination.region()))
                .forcePathStyle(destination.pathStyle())
                // Other storages than Amazon's refuse what its clients send of their own accord.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .httpClientBuilder(http);
        if (destination.endpoint() != null) {
            client.endpointOverride(URI.create(destination.endpoint()))
                    .overrideConfiguration(settings -> settings.addExecutionInterceptor(new EndpointCheck(addresses)));
        }
        String prefix =
                destination.prefix() == null || destination.prefix().isEmpty() ? "" : destination.prefix() + "/";
        return new S3Storage(client.build(), destination.bucket(), prefix, destination.kmsKeyId());
    }

    private static String read(Path authority) throws IOException {
        try {
            return Files.readString(authority);
        } catch (NoSuchFileException e) {
            throw new StorageException("the Secret in s3.caSecretRef has no key ca.crt; add it", e);
        }
    }

    @Override
    public void write(String path, Content content) throws IOException {
        try (S3Upload upload = new S3Upload(client, bucket, prefix + path, kmsKeyId)) {
            content.writeTo(upload);
            upload.complete();
        } catch (SdkException e) {
            throw errors.explained(e);
        }
    }

    @Override
    public InputStream read(String path) throws IOException {
        try {
            return new S3Download(client, bucket, prefix + path);
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(path);
        } catch (SdkException e) {
            throw errors.explained(e);
        }
    }

    @Override
    public List<StoredFile> list(String directory, String start) throws IOException {
        String folder = directory.isEmpty() ? "" : directory + "/";
        try {
            return client
                    .listObjectsV2Paginator(request -> request.bucket(bucket)
                            .prefix(prefix + folder + start)
                            .delimiter("/"))
                    .contents()
                    .stream()
                    .map(object -> {
                        String name = object.key().substring(prefix.length() + folder.length());
                        return new StoredFile(name, object.size(), () -> read(folder + name));
                    })
                    .toList();
        } catch (SdkException e) {
            throw errors.explained(e);
        }
    }

    @Override
    public void delete(String folder) throws IOException {
        try {
            for (S3Object object : client.listObjectsV2Paginator(
                            request -> request.bucket(bucket).prefix(prefix + folder + "/"))
                    .contents()) {
                client.deleteObject(request -> request.bucket(bucket).key(object.key()));
            }
        } catch (SdkException e) {
            throw errors.explained(e);
        }
    }

    @Override
    public void abortUploads(String directory, Instant startedBefore) {
        try {
            for (MultipartUpload upload : client.listMultipartUploadsPaginator(
                            request -> request.bucket(bucket).prefix(prefix + directory + "/"))
                    .uploads()) {
                if (upload.initiated() != null && upload.initiated().isBefore(startedBefore)) {
                    client.abortMultipartUpload(
                            request -> request.bucket(bucket).key(upload.key()).uploadId(upload.uploadId()));
                }
            }
        } catch (SdkException e) {
            LOG.warn(
                    "unfinished uploads in {} were not removed; allow s3:ListBucketMultipartUploads and"
                            + " s3:AbortMultipartUpload, or add a lifecycle rule to the bucket: {}",
                    directory,
                    errors.quote(e));
        }
    }
}
