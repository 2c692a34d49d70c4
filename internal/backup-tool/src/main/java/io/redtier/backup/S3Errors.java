package io.redtier.backup;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Explains the errors of an object store. Thread-safe. */
record S3Errors(S3Client client, String bucket) {
    private static final int LONGEST_MESSAGE = 400;
    private static final String HIDDEN = "***";
    private static final Set<String> REGION_CODES =
            Set.of("AuthorizationHeaderMalformed", "IllegalLocationConstraintException");

    /** Returns the error with its remedy. */
    StorageException explained(SdkException e) {
        return new StorageException(explanation(e), loggable(e));
    }

    /** Returns the error as the cause of another, or null for a reply of the store, which may contain credentials. */
    static Exception loggable(Exception e) {
        return e instanceof S3Exception ? null : e;
    }

    private String explanation(SdkException e) {
        if (e instanceof NoSuchBucketException) {
            return "there is no bucket " + bucket + "; create it, or correct s3.bucket";
        }
        if (e instanceof S3Exception refusal && refusal.awsErrorDetails() != null) {
            return explanation(refusal.statusCode(), refusal.awsErrorDetails(), bucket + " (" + quote(e) + ")");
        }
        if (e.getCause() instanceof SSLHandshakeException handshake) {
            return "the certificate of the object store is not trusted (" + handshake.getMessage()
                    + "); add the CA that signed it as ca.crt to the Secret in s3.caSecretRef";
        }
        return "the object store cannot be used: " + quote(e);
    }

    private static String explanation(int status, AwsErrorDetails details, String bucketAndReply) {
        String code = Objects.toString(details.errorCode(), "");
        if (status == 301 || REGION_CODES.contains(code)) {
            String region = Optional.ofNullable(details.sdkHttpResponse())
                    .flatMap(response -> response.firstMatchingHeader("x-amz-bucket-region"))
                    .filter(name -> name.matches("[\\w-]{1,64}"))
                    .orElse("the bucket's region");
            return "the object store did not accept the region for bucket " + bucketAndReply + "; set s3.region to "
                    + region;
        }
        if ((code + details.errorMessage()).toLowerCase(Locale.ROOT).contains("kms")) {
            return "the object store cannot use the KMS key for bucket " + bucketAndReply
                    + "; check s3.kmsKeyId, and allow kms:GenerateDataKey and kms:Decrypt on the key";
        }
        if (status == 401 || status == 403) {
            return "the object store denied access to bucket " + bucketAndReply
                    + ": correct the Secret in s3.secretRef, or grant it permission to read, write, list and delete in the bucket";
        }
        return "the object store answered with status " + status + " for bucket " + bucketAndReply;
    }

    /** Returns the message of an error. A reply of the store is cut to one short line, without credentials. */
    String quote(Exception e) {
        if (!(e instanceof S3Exception refusal) || refusal.awsErrorDetails() == null) {
            return String.valueOf(e.getMessage());
        }
        AwsErrorDetails details = refusal.awsErrorDetails();
        String code = Objects.toString(details.errorCode(), "status " + refusal.statusCode());
        String message = details.errorMessage() == null ? "" : ": " + details.errorMessage();
        String line = withoutCredentials(code + message).replaceAll("[\\s\\p{Cntrl}]+", " ");
        return line.length() > LONGEST_MESSAGE ? line.substring(0, LONGEST_MESSAGE) + "..." : line;
    }

    /** A store may repeat the headers of a request that it rejects. */
    private String withoutCredentials(String text) {
        AwsCredentialsIdentity login;
        try {
            login = client.serviceClientConfiguration()
                    .credentialsProvider()
                    .resolveIdentity()
                    .join();
        } catch (RuntimeException e) {
            return "the credentials cannot be renewed";
        }
        String rest = login instanceof AwsSessionCredentialsIdentity session
                ? text.replace(session.sessionToken(), HIDDEN)
                : text;
        return rest.replace(login.secretAccessKey(), HIDDEN).replace(login.accessKeyId(), HIDDEN);
    }
}
