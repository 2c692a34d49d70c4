package io.redtier.backup;

import static io.redtier.testredis.Waits.eventually;

import io.redtier.backup.BackupConfig.Destination;
import io.redtier.testredis.ReservedPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** An S3 server of this machine, with one bucket, in a process of its own. To be closed. */
final class S3Server implements AutoCloseable {
    static final String BUCKET = "backups";
    static final String KEY = "backup-key";
    static final String SECRET = "backup-secret";

    private final Process process;
    private final int port;
    private final int securePort;

    S3Server(Path directory) throws IOException {
        port = ReservedPorts.next();
        securePort = ReservedPorts.next();
        Path keys = directory.resolve("s3proxy.p12");
        keytool(keys, "-genkeypair -keyalg EC -dname CN=storage -ext bc:critical=ca:true -ext san=ip:127.0.0.1");
        keytool(keys, "-exportcert -rfc -file " + authority(directory));
        Path settings = Files.writeString(directory.resolve("s3proxy.conf"), """
                s3proxy.endpoint=%s
                s3proxy.secure-endpoint=%s
                s3proxy.keystore-path=%s
                s3proxy.keystore-password=%s
                s3proxy.authorization=aws-v2-or-v4
                s3proxy.ignore-unknown-headers=true
                s3proxy.identity=%s
                s3proxy.credential=%s
                jclouds.provider=transient-nio2
                jclouds.identity=any
                jclouds.credential=any
                """.formatted(
                        endpoint(), secureEndpoint(), keys, SECRET, KEY, SECRET));
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:MetaspaceSize=128m",
                        "-jar",
                        "target/test-servers/s3proxy.jar",
                        "--properties",
                        settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("s3proxy.log").toFile())
                .start();
        eventually("the S3 server listens").until(this::listens);
        try (S3Client client = client().build()) {
            client.createBucket(request -> request.bucket(BUCKET));
        }
    }

    S3ClientBuilder client() {
        return S3Client.builder()
                .endpointOverride(URI.create(endpoint()))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY, SECRET)))
                .httpClientBuilder(UrlConnectionHttpClient.builder());
    }

    private static void keytool(Path keys, String what) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-XX:+UseSerialGC"));
        command.addAll(List.of(what.split(" ")));
        command.addAll(List.of("-alias", "s3", "-keystore", keys.toString(), "-storepass", SECRET));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String words = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.onExit().join().exitValue() != 0) {
            throw new IOException(words);
        }
    }

    /** The file with the certificate that signed the server's. */
    static Path authority(Path directory) {
        return directory.resolve("s3proxy.pem");
    }

    String secureEndpoint() {
        return "https://127.0.0.1:" + securePort;
    }

    private String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    private boolean listens() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    Destination destination(String bucket) {
        return new Destination(null, bucket, "of/tests", endpoint(), "us-east-1", true, null, null);
    }

    @Override
    public void close() {
        process.destroy();
    }
}
