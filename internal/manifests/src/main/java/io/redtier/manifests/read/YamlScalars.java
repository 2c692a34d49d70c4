package io.redtier.manifests.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Gives unquoted scalars the types that kubectl gives them, which no Java library does. For example, {@code off} is a
 * Boolean, {@code 010} is 8, {@code 1.0} is an integer, and {@code 12:30} and dates are strings. Pure.
 */
final class YamlScalars {

    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final Pattern INTEGER =
            Pattern.compile("([-+]?)(?:0x([0-9a-f]+)|0b([01]+)|0o?([0-7]+)|([1-9][0-9]*))");
    private static final int[] RADIX_OF_GROUP = {0, 0, 16, 2, 8, 10};
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)(e[-+]?[0-9]+)?");
    /** Parsing takes quadratic time, and a longer integer is too large for any field. */
    private static final int LONGEST_NUMBER = 400;

    private YamlScalars() {}

    static JsonNode resolve(String text, int line) throws SyntaxException {
        if (NULL.contains(text)) {
            return NullNode.getInstance();
        }
        if (TRUE.contains(text) || FALSE.contains(text)) {
            return BooleanNode.valueOf(TRUE.contains(text));
        }
        if (NOT_FINITE.matcher(text).matches()) {
            throw new SyntaxException(line, text + " is not a number that Kubernetes accepts; use a finite number");
        }
        return text.length() > LONGEST_NUMBER || "+-.0123456789".indexOf(text.charAt(0)) < 0
                ? TextNode.valueOf(text)
                : numberOrText(text);
    }

    private static JsonNode numberOrText(String text) {
        String digits = text.replace("_", "").toLowerCase(Locale.ROOT);
        Matcher integer = INTEGER.matcher(digits);
        for (int group = 2; integer.matches() && group <= integer.groupCount(); group++) {
            if (integer.group(group) != null) {
                BigInteger value = new BigInteger(integer.group(1) + integer.group(group), RADIX_OF_GROUP[group]);
                return value.bitLength() < Long.SIZE ? integer(value.longValue()) : new DoubleNode(value.doubleValue());
            }
        }
        double value = DECIMAL.matcher(digits).matches() ? Double.parseDouble(digits) : Double.NaN;
        if (!Double.isFinite(value)) {
            return TextNode.valueOf(text);
        }
        return value == Math.rint(value) && Math.abs(value) < 0x1p63 ? integer((long) value) : new DoubleNode(value);
    }

    private static JsonNode integer(long value) {
        return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
    }
}
