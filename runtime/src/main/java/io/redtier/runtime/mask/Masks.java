package io.redtier.runtime.mask;

import io.redtier.runtime.document.LimitEntry.KeyPart;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the credentials in text that is shown to people, with one function for each kind of text. Masking a result again
 * does not change it, so the operator can mask what an instance may have masked. Pure functions.
 */
public final class Masks {

    /** What follows is cut off, which bounds the work for text that a tenant or a client has chosen. */
    private static final int MAX_LENGTH = 4096;

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern JWT = Pattern.compile("(?<!\\p{Alpha})eyJ[\\w-]{8,}+(?:\\.[\\w-]*+){2,4}");

    // In the following patterns, group 1 stays, and the last group is the value.
    private static final Pattern USER_INFO = Pattern.compile("(://)([^\\s/?#@\"]++)(?=@)");
    private static final Pattern SCHEME =
            Pattern.compile("(?i)((?<![a-z-])(?:Bearer|Basic|DPoP)(?: ++|%20|%2520))([\\w+/=.~%*-]++)");
    private static final Pattern PARAMETER = Pattern.compile("([?&;]([\\w.%\\[\\]-]{1,64}+)=)([^\\s&;#\"{}|]++)");
    private static final Pattern FIELD =
            Pattern.compile("(?i)((passw(?:or)?d|pwd|secret|token|api[-_]?key|session(?:[-_]?id)?|sessid|(?<![a-z])sid)"
                    + "(\"? ?[=:] ?[\"']?|%3D|%253D))(?!(?:Bearer|Basic|DPoP)[ %])([^\\s&;,#\"'{}|)\\]]++)");

    private static final Pattern PROSE = Pattern.compile("[A-Z]?[a-z]{1,15}\\.?");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,12}");
    private static final Pattern WORD_SEPARATOR = Pattern.compile("[-_+.,:/]|%\\p{XDigit}{2}|\\P{ASCII}");
    private static final Pattern QUERY_WORD = Pattern.compile("[A-Z]?[a-z]{0,15}|[A-Z]{1,5}|[0-9]{1,12}|[a-z][0-9]");

    /** Matches an absent part, a secret part, and a subject that was too long. */
    private static final Pattern WITHOUT_VALUE =
            Pattern.compile("-|sha256:[0-9a-f]{32}(?:%issuer:.*)?|sha256=[0-9a-f]{64}");

    private static final Pattern WITH_SCHEME =
            Pattern.compile("(?i)((?:Bearer|Basic|DPoP|Token|Api-?Key|Digest|OAuth) )(.+)");

    private Masks() {}

    /**
     * Masks a key name, a URL, a path or an error message: the credentials that {@link #jobId} masks, and everything that
     * looks random. Null stays null.
     */
    public static String text(String text) {
        return text == null ? null : RandomRuns.masked(replace(UUID, jobId(text), id -> Mask.withStart(id.group())));
    }

    /**
     * Masks only what the text itself marks as a credential, and the query values that are not plain words or numbers. A
     * random ID stays whole, because it is needed to retry the job. Null stays null.
     */
    public static String jobId(String id) {
        if (id == null) {
            return null;
        }
        String text = id.length() > MAX_LENGTH ? id.substring(0, MAX_LENGTH) : id;
        text = replace(USER_INFO, text, found -> found.group(1) + Mask.BARE);
        text = replace(SCHEME, text, found -> found.group(1) + afterScheme(found.group(1), found.group(2)));
        text = replace(FIELD, text, found -> found.group(1) + field(found.group(2), found.group(3), found.group(4)));
        text = replace(JWT, text, found -> Mask.withStart(found.group()));
        return replace(PARAMETER, text, found -> found.group(1) + parameter(found.group(2), found.group(3)));
    }

    /**
     * Masks the subject of a limit. A part whose name suggests a credential is hidden whatever its value.
     *
     * @param key the limit's key; empty if it is unknown
     */
    public static String subject(List<KeyPart> key, String subject) {
        String[] values = key.size() == 1 ? new String[] {subject} : subject.split("\\|", -1);
        if (values.length != key.size()) {
            // The subject is a hash, or the app has passed it to a check by name.
            if (key.stream().anyMatch(part -> !part.secret() && isCredential(part))) {
                return Mask.of(subject);
            }
            return WITHOUT_VALUE.matcher(subject).matches() ? subject : text(subject);
        }
        StringJoiner masked = new StringJoiner("|");
        for (int i = 0; i < values.length; i++) {
            masked.add(part(key.get(i), values[i]));
        }
        return masked.toString();
    }

    private static String part(KeyPart part, String value) {
        boolean claim = part.from() == KeyPart.Source.Claim;
        if (WITHOUT_VALUE.matcher(value).matches() || (claim && value.startsWith("%anonymous:"))) {
            return value;
        }
        if (part.secret() || isCredential(part)) {
            Matcher scheme = WITH_SCHEME.matcher(value);
            return scheme.matches()
                    ? scheme.group(1) + Mask.afterScheme(scheme.group(1), scheme.group(2))
                    : named(String.valueOf(part.name()), value);
        }
        boolean account = part.from() == KeyPart.Source.Principal
                || (part.name() != null && CredentialNames.isAccount(part.name()));
        return claim || (account && UUID.matcher(value).matches()) ? jobId(value) : text(value);
    }

    private static boolean isCredential(KeyPart part) {
        return part.from() != KeyPart.Source.Constant
                && part.name() != null
                && CredentialNames.isCredential(part.name());
    }

    private static String named(String name, String value) {
        return CredentialNames.isPassword(name) ? Mask.BARE : Mask.of(value);
    }

    private static String parameter(String name, String value) {
        if (CredentialNames.isCredential(name)) {
            return named(name, value);
        }
        boolean plain = WORD_SEPARATOR.splitAsStream(value).allMatch(QUERY_WORD.asMatchPredicate());
        return plain ? value : Mask.of(value);
    }

    /** Keeps a phrase such as "basic plan". */
    private static String afterScheme(String scheme, String value) {
        return PROSE.matcher(value).matches() ? value : Mask.afterScheme(scheme, value);
    }

    /** Keeps a phrase such as "invalid token: expired", and a key such as "session:42". */
    private static String field(String name, String separator, String value) {
        boolean ordinary = separator.strip().equals(":")
                && !CredentialNames.isPassword(name)
                && (PROSE.matcher(value).matches() || NUMBER.matcher(value).matches());
        return ordinary ? value : named(name, value);
    }

    private static String replace(Pattern pattern, String text, Function<MatchResult, String> replacement) {
        return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(replacement.apply(found)));
    }
}
