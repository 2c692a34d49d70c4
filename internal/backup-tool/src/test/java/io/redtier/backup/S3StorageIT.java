package io.redtier.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.redtier.backup.BackupConfig.Destination;
import io.redtier.runtime.contract.AddressRule;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/** A bucket behind a certificate of its own authority, and logins that the cloud gives to a pod. */
class S3StorageIT {
    private static final String ROLE = "redis-backups";
    private static final String ENCRYPTION = "x-amz-server-side-encryption";

    @TempDir
    static Path directory;

    private static S3Server server;

    private final Map<String, String> before = new HashMap<>();

    @BeforeAll
    static void start() throws IOException {
        server = new S3Server(directory);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void login() {
        set("aws.accessKeyId", S3Server.KEY);
        set("aws.secretAccessKey", S3Server.SECRET);
    }

    @AfterEach
    void restoreProperties() {
        before.forEach((name, value) -> {
            if (value == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, value);
            }
        });
    }

    private void set(String name, String value) {
        String old = value == null ? System.clearProperty(name) : System.setProperty(name, value);
        before.putIfAbsent(name, old);
    }

    @Test
    void anAuthorityOfItsOwnIsTrustedAndOnlyWhereItIsGiven() throws IOException {
        assertKeeps(S3Storage.of(secure(S3Server.authority(directory).toString()), AddressRule.DEFAULT));

        assertThatThrownBy(() -> S3Storage.of(secure(null), AddressRule.DEFAULT).write("a/b", out -> out.write(1)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("the certificate of the object store is not trusted")
                .hasMessageContaining("s3.caSecretRef");
    }

    @Test
    void doesNotUseAnEndpointThatTheAddressRuleDenies() throws IOException {
        Destination bucket = server.destination(S3Server.BUCKET);

        assertThatThrownBy(() ->
                        S3Storage.of(bucket, AddressRule.parse("!127.0.0.1")).write("denied/file", out -> out.write(1)))
                .hasMessageContaining("s3.endpoint: 127.0.0.1 is not an allowed address");
        assertThat(S3Storage.of(bucket, AddressRule.DEFAULT).list("denied", "")).isEmpty();
    }

    @Test
    void selectsPlainRdbFilesInABucket() throws IOException {
        RdbSelectionTest.assertSelections(S3Storage.of(server.destination(S3Server.BUCKET), AddressRule.DEFAULT));
    }

    /** As on a machine of Amazon's without {@code secretRef}: a server at a known address hands out a login. */
    @Test
    void withoutALoginThatOfTheMachineIsUsed() throws IOException {
        List<String> asked = new CopyOnWriteArrayList<>();
        HttpServer metadata = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        String credentials = """
                {"Code": "Success", "Type": "AWS-HMAC", "AccessKeyId": "%s", "SecretAccessKey": "%s",
                 "Token": "of the session", "LastUpdated": "%s", "Expiration": "%s"}
                """.formatted(
                S3Server.KEY, S3Server.SECRET, Instant.now(), Instant.now().plus(6, ChronoUnit.HOURS));
        metadata.createContext("/latest/api/token", exchange -> answer(exchange, "of the tests", asked));
        metadata.createContext(
                "/latest/meta-data/iam/",
                exchange -> answer(
                        exchange, exchange.getRequestURI().getPath().endsWith(ROLE) ? credentials : ROLE, asked));
        metadata.start();
        try {
            // First, so that nobody else is ever asked.
            set(
                    "aws.ec2MetadataServiceEndpoint",
                    "http://127.0.0.1:" + metadata.getAddress().getPort());
            set("aws.disableEc2Metadata", "false");
            set("aws.accessKeyId", null);
            set("aws.secretAccessKey", null);

            assertKeeps(S3Storage.of(server.destination(S3Server.BUCKET), AddressRule.DEFAULT));
            assertThat(asked).anyMatch(path -> path.endsWith(ROLE));
        } finally {
            metadata.stop(0);
        }
    }

    @Test
    void partsHaveEqualSizesAndEveryUploadHasAChecksum() throws IOException {
        List<SdkHttpRequest> puts = new CopyOnWriteArrayList<>();
        ExecutionInterceptor recorder = new ExecutionInterceptor() {
            @Override
            public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
                if (context.httpRequest().method() == SdkHttpMethod.PUT) {
                    puts.add(context.httpRequest());
                }
            }
        };
        byte[] content = new byte[(32 << 20) + 1234];
        new Random(1).nextBytes(content);
        try (S3Client client = server.client()
                        .overrideConfiguration(config -> config.addExecutionInterceptor(recorder))
                        .build();
                S3Upload large = new S3Upload(client, S3Server.BUCKET, "parts/large", null);
                S3Upload small = new S3Upload(client, S3Server.BUCKET, "parts/small", null)) {
            for (int offset = 0; offset < content.length; offset += 999_983) {
                large.write(content, offset, Math.min(999_983, content.length - offset));
            }
            large.complete();
            small.write(1);
            small.complete();

            assertThat(puts)
                    .extracting(put -> put.firstMatchingHeader("x-amz-decoded-content-length")
                            .or(() -> put.firstMatchingHeader("Content-Length"))
                            .orElseThrow())
                    .containsExactly("16777216", "16777216", "1234", "1");
            assertThat(puts)
                    .allMatch(put -> put.firstMatchingHeader("Content-MD5").isPresent());
            byte[] stored = client.getObject(get -> get.bucket(S3Server.BUCKET).key("parts/large"))
                    .readAllBytes();
            assertThat(Arrays.mismatch(stored, content)).isEqualTo(-1);
        }
    }

    /** The S3 server has no KMS, so the interceptor answers as a server that encrypts what it was asked to. */
    @Test
    void requestsKmsEncryptionForSmallAndMultipartUploads() throws IOException {
        Map<String, String> keys = new ConcurrentHashMap<>();
        ExecutionInterceptor kms = new ExecutionInterceptor() {
            @Override
            public SdkHttpResponse modifyHttpResponse(
                    Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
                SdkHttpRequest request = context.httpRequest();
                request.firstMatchingHeader(ENCRYPTION)
                        .filter("aws:kms"::equals)
                        .flatMap(kind -> request.firstMatchingHeader(ENCRYPTION + "-aws-kms-key-id"))
                        .ifPresent(key -> keys.put(request.encodedPath(), key));
                return keys.containsKey(request.encodedPath())
                        ? context.httpResponse().toBuilder()
                                .putHeader(ENCRYPTION, "aws:kms")
                                .build()
                        : context.httpResponse();
            }
        };
        try (S3Client client = server.client()
                .overrideConfiguration(config -> config.addExecutionInterceptor(kms))
                .build()) {
            for (int size : List.of(1, 16 << 20)) {
                try (S3Upload upload = new S3Upload(client, S3Server.BUCKET, "kms/" + size, "alias/backups")) {
                    upload.write(new byte[size]);
                    upload.complete();
                }
            }
        }

        assertThat(keys.values()).containsExactly("alias/backups", "alias/backups");
    }

    @Test
    void keepsNoFileThatTheServerDidNotEncrypt() throws IOException {
        S3Storage storage = S3Storage.of(
                new Destination(
                        null,
                        S3Server.BUCKET,
                        null,
                        server.secureEndpoint(),
                        "us-east-1",
                        true,
                        S3Server.authority(directory).toString(),
                        "alias/backups"),
                AddressRule.DEFAULT);

        assertThatThrownBy(() -> storage.write("plain/file", out -> out.write(1)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("did not encrypt plain/file");
        assertThat(storage.list("plain", "")).isEmpty();
    }

    @Test
    void abortsOnlyTheOldUploadsOfOneDirectory() throws IOException {
        try (S3Client client = server.client().build()) {
            for (String key : List.of("of/tests/shop/cache/killed/shard-0", "of/tests/shop/cache-2/running/shard-0")) {
                client.createMultipartUpload(
                        upload -> upload.bucket(S3Server.BUCKET).key(key));
            }
            S3Storage storage = S3Storage.of(server.destination(S3Server.BUCKET), AddressRule.DEFAULT);

            storage.abortUploads("shop/cache", Instant.now().minus(1, ChronoUnit.HOURS));
            assertThat(client.listMultipartUploads(list -> list.bucket(S3Server.BUCKET))
                            .uploads())
                    .hasSize(2);

            storage.abortUploads("shop/cache", Instant.MAX);
            assertThat(client.listMultipartUploads(list -> list.bucket(S3Server.BUCKET))
                            .uploads())
                    .extracting(MultipartUpload::key)
                    .containsExactly("of/tests/shop/cache-2/running/shard-0");
        }
    }

    private static void answer(HttpExchange exchange, String text, List<String> asked) throws IOException {
        asked.add(exchange.getRequestURI().getPath());
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("X-aws-ec2-metadata-token-ttl-seconds", "21600");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static Destination secure(String authority) {
        return new Destination(
                null, S3Server.BUCKET, null, server.secureEndpoint(), "us-east-1", true, authority, null);
    }

    private static void assertKeeps(S3Storage storage) throws IOException {
        storage.write("shop/file", out -> out.write("text".getBytes(StandardCharsets.UTF_8)));
        try (InputStream in = storage.read("shop/file")) {
            assertThat(in.readAllBytes()).asString(StandardCharsets.UTF_8).isEqualTo("text");
        }
        storage.delete("shop");
        assertThatThrownBy(() -> storage.read("shop/file")).isInstanceOf(NoSuchFileException.class);
    }
}
