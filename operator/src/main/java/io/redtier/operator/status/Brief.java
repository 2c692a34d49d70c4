package io.redtier.operator.status;

import io.redtier.crds.ConditionDetail;
import io.redtier.crds.conditions.StatusCondition;
import java.util.Collection;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Messages that are read at a glance: what is so first, and what to do last. Pure. */
public final class Brief {

    /** The most characters of a message, unless its remedy needs more; the whole text is in {@code status.details}. */
    public static final int MOST = 200;

    /** The most characters of any message, as for the note of an Event. */
    public static final int LONGEST = 1024;

    private static final String GAP = " ... ";

    /** What to do is kept whole up to this length: that of a command with usual names. */
    private static final int ADVICE = 130;

    private static final String SEE_DETAILS = "See status.details for the approval command";

    /** An approval, from the description of what it allows to its id. The description may contain semicolons. */
    private static final Pattern APPROVAL =
            Pattern.compile("\\bTo (?:(?!\\bTo ).)*?: kubectl annotate [^;]*?/approve=\\w+");

    /** A shell or Redis command, up to the end of its clause. */
    private static final Pattern COMMAND = Pattern.compile(
            "\\b(?:kubectl|helm|redis-cli|ACL|CLIENT|CLUSTER|CONFIG|FUNCTION|SCRIPT|SENTINEL) .*?(?=[.;] |\\)|$)");

    /** An error reply of Redis, up to the end of its sentence. */
    private static final Pattern REDIS_ERROR =
            Pattern.compile("(?<=: )(?:ERR|NOPERM|NOAUTH|WRONGPASS|MISCONF|OOM) .*?(?=\\. [A-Z]|; |$)");

    /** The part of an error that only repeats the command and the directive. */
    private static final Pattern REPETITION =
            Pattern.compile("(?<=ERR )CONFIG SET failed \\(possibly related to argument '[^']*'\\) - ");

    /** The introduction of a command that was left out. */
    private static final Pattern INTRODUCTION = Pattern.compile("(?<=[.;]) [^.;]*:$");

    private Brief() {}

    /** Returns the message for a condition or an Event. A message stays long if its short form would lack a remedy. */
    public static String of(String text) {
        if (text.length() <= MOST) {
            return text;
        }
        String brief = summary(text);
        // The summary has the approval, or says where to find it.
        List<String> remedies = Remedies.in(APPROVAL.matcher(text).replaceAll(""));
        if (remedies.stream().allMatch(brief::contains) && !text.contains(GAP)) {
            return brief;
        }
        return text.length() <= LONGEST ? text : aroundFirstRemedy(text, remedies);
    }

    /** Shortens text that a message quotes, such as the error of an instance, whose remedy is at its end. */
    public static String quote(String text, int most) {
        int half = (most - GAP.length()) / 2;
        return text.length() <= most ? text : text.substring(0, half) + GAP + text.substring(text.length() - half);
    }

    /** Returns the beginning, and as much as fits from the problem before the first remedy onward. */
    private static String aroundFirstRemedy(String text, List<String> remedies) {
        int remedy = remedies.isEmpty() ? 0 : text.indexOf(remedies.get(0));
        String kept = remedy <= 2 * MOST
                ? text
                : beginning(text, cut(text, MOST))
                        + GAP
                        + text.substring(cut(text, remedy - MOST)).strip();
        String ending = GAP + "See status.details for the rest";
        return kept.length() <= LONGEST ? kept : beginning(kept, cut(kept, LONGEST - ending.length())) + ending;
    }

    /**
     * Returns the text itself if it is short; else its beginning, and its last sentence if there is room. A command or
     * an approval is kept whole or left out, and never follows the beginning of another item of a list. An error reply
     * of Redis takes precedence over the last sentence.
     */
    static String summary(String text) {
        String plain = REPETITION.matcher(text).replaceAll("");
        String brief = plain.length() <= MOST ? plain : shorten(plain);
        return REDIS_ERROR
                .matcher(plain)
                .results()
                .findFirst()
                .filter(error -> !brief.contains(error.group())
                        && !APPROVAL.matcher(plain).find())
                .map(error -> upToError(plain, error))
                .orElse(brief);
    }

    /** Returns the beginning of the text and Redis's error, which says more than the advice after it. */
    private static String upToError(String text, MatchResult error) {
        if (error.end() + GAP.length() <= MOST) {
            return text.substring(0, error.end()) + GAP.stripTrailing();
        }
        String reply = error.group().length() <= ADVICE
                ? error.group()
                : error.group().substring(0, ADVICE) + GAP.stripTrailing();
        return beginning(text, cut(text, Math.min(error.start(), MOST - GAP.length() - reply.length()))) + GAP + reply;
    }

    private static String beginning(String text, int end) {
        return INTRODUCTION.matcher(text.substring(0, end).strip()).replaceFirst("");
    }

    private static String shorten(String text) {
        int last = lastSentence(text);
        String advice = text.substring(last);
        if (last > 0 && advice.length() <= ADVICE) {
            int end = cut(text, Math.min(last, MOST - GAP.length() - advice.length()));
            if (mayFollowBeginning(advice, text, end, last)) {
                return beginning(text, end) + GAP + advice;
            }
        }
        String ending = APPROVAL.matcher(text).find() ? GAP + SEE_DETAILS : GAP.stripTrailing();
        return beginning(text, cut(text, MOST - ending.length())) + ending;
    }

    /** Returns where the last sentence or clause starts; an approval counts as one sentence. */
    private static int lastSentence(String text) {
        int gap = Math.max(text.lastIndexOf(". "), text.lastIndexOf("; "));
        return gap < 0 ? 0 : outsideCommands(text, gap + 2);
    }

    /** A remedy belongs to the clause before it, so that clause must begin in the part that is kept. */
    private static boolean mayFollowBeginning(String advice, String text, int end, int last) {
        String omitted = text.substring(Math.max(0, end - 1), last);
        if (COMMAND.matcher(advice).find()) {
            return !startsAnotherItem(omitted);
        }
        return Remedies.in(advice).isEmpty()
                || !(startsAnotherItem(omitted) || omitted.stripTrailing().contains(". "));
    }

    /** Items are separated by semicolons, and a second approval is an alternative to the first. */
    private static boolean startsAnotherItem(String omitted) {
        return omitted.stripTrailing().contains("; ")
                || APPROVAL.matcher(omitted).find();
    }

    /** The whole messages of conditions that have a short one; null when there is none, as a status has it. */
    public static List<ConditionDetail> details(Collection<StatusCondition> conditions) {
        List<ConditionDetail> details = conditions.stream()
                .filter(condition -> condition.message().length() > MOST && !GitOpsConditions.isCopy(condition))
                .map(condition -> new ConditionDetail(condition.type(), condition.message()))
                .toList();
        return details.isEmpty() ? null : details;
    }

    /** Returns the end of as many whole words and commands as fit. */
    private static int cut(String text, int most) {
        int blank = text.lastIndexOf(' ', most);
        return outsideCommands(text, blank > most / 2 ? blank : most);
    }

    /** Returns the position itself, or the start of the approval or command that it lies in. */
    private static int outsideCommands(String text, int position) {
        return Stream.of(APPROVAL, COMMAND)
                .flatMap(pattern -> pattern.matcher(text).results())
                .filter(match -> match.start() < position && position < match.end())
                .mapToInt(MatchResult::start)
                .min()
                .orElse(position);
    }
}
