package io.redtier.runtime.mask;

import java.util.Locale;
import java.util.regex.Pattern;

/** Decides by its name whether a header, a parameter or a claim holds a credential. Pure. */
final class CredentialNames {

    private static final Pattern WORD_BREAK = Pattern.compile("(?<=[a-z])(?=[A-Z])|[^A-Za-z0-9]");
    private static final Pattern PASSWORD =
            Pattern.compile("(?i)passw|passphrase|passcode|pwd|(?<![a-z])(?:pass|pw|pin|otp)$");

    /** In lower case, with a hyphen between words. */
    private static final Pattern CREDENTIAL = Pattern.compile("token|secret|credential|cookie|authorization|signature"
            + "|assertion|jwt|bearer|hmac|csrf|xsrf|session|sessid|apikey|accesskey|authkey"
            + "|(?:^|-)(?:key|auth|authentication|sid|sig|ticket|nonce)$|^(?:(?:auth|access|invite|reset)-)?code$");

    private static final Pattern ACCOUNT = Pattern.compile(
            "(?:^|-)(?:user|tenant|account|customer|org|organization|team|project|workspace)(?:-?(?:id|uuid))?$");

    private CredentialNames() {}

    static boolean isPassword(String name) {
        return PASSWORD.matcher(name).find();
    }

    static boolean isCredential(String name) {
        return isPassword(name) || CREDENTIAL.matcher(words(name)).find();
    }

    /** Returns whether the name is that of a user's or a tenant's ID. */
    static boolean isAccount(String name) {
        return ACCOUNT.matcher(words(name)).find();
    }

    private static String words(String name) {
        return WORD_BREAK.matcher(name).replaceAll("-").toLowerCase(Locale.ROOT);
    }
}
