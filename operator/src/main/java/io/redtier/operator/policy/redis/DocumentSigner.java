package io.redtier.operator.policy.redis;

import io.fabric8.kubernetes.api.model.Secret;
import io.redtier.operator.PasswordEntry;
import io.redtier.operator.acl.RandomPassword;
import io.redtier.runtime.contract.DocumentSignature;
import io.redtier.runtime.document.Workload;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Signs the documents of one workload for Redis, where others may write, too, with a key that its binding Secret has. Not
 * thread-safe: its workload's lock guards it.
 */
public final class DocumentSigner {

    private static final Pattern USABLE = Pattern.compile("[A-Za-z0-9_=-]{16,}");

    private final Workload workload;
    private String key;

    /** @param binding the Secret as it is; may be null */
    public DocumentSigner(Workload workload, Secret binding) {
        this.workload = workload;
        this.key = read(binding).orElse(null);
    }

    /**
     * The key for the binding: what the Secret (may be null) says, so that people can replace it, else the previous
     * one.
     */
    public String key(Secret binding) {
        key = read(binding).orElseGet(() -> key == null ? RandomPassword.next() : key);
        return key;
    }

    /**
     * A document as it goes to Redis; not signed as long as there never was a key by which instances could judge it.
     */
    public String sign(String json) {
        return key == null
                ? json
                : new String(
                        DocumentSignature.sign(json.getBytes(StandardCharsets.UTF_8), workload, key),
                        StandardCharsets.UTF_8);
    }

    private static Optional<String> read(Secret binding) {
        return PasswordEntry.read(binding, DocumentSignature.KEY_ENTRY)
                .filter(text -> USABLE.matcher(text).matches());
    }
}
