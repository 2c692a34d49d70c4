package io.redtier.devcluster.apiserver.rulecost;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;

/** Rules that differ in how they call a function: API servers take some forms only. */
public final class FunctionCases {

    private FunctionCases() {}

    /** What a definition may have. */
    public static Stream<String> taken() {
        return Stream.of(
                "isQuantity('1') && sign(quantity('1')) == 1",
                "quantity('1').isGreaterThan(quantity('2')) || quantity('1').isLessThan(quantity('2'))",
                "quantity('1').compareTo(quantity('2')) == 0",
                "quantity('1').isInteger() && quantity('1').asInteger() == 1",
                "quantity('1').asApproximateFloat() == 1.0",
                "quantity('1').add(quantity('2')) == quantity('1').add(2)",
                "quantity('1').sub(quantity('2')) == quantity('1').sub(2)",
                "'%s'.format([1]) == '1'",
                "self.a.charAt(0) == 'a' || self.a.indexOf('a', 1) == self.a.lastIndexOf('a')",
                "self.a.lowerAscii() == self.a.upperAscii() || self.a.trim() == strings.quote(self.a)",
                "self.a.split(',', 2) == [self.a.replace('a', 'b', 1), self.a.substring(0, 1)]",
                "sets.contains([1], [1]) && sets.intersects([1], [1]) && sets.equivalent([1], [1])",
                "self.?a.hasValue() || optional.of(1).optMap(x, x + 1).orValue(2) == 2",
                "dyn(1) == 1.0 || 1 < 1.5");
    }

    /** What makes a definition invalid. */
    public static Stream<String> refused() {
        return Stream.of(
                "quantity('1').sign() == 1",
                "'1'.isQuantity()",
                "self.a.reverse() == 'a'",
                "1 == 1.0",
                "self.a in [1, 'a']",
                "[1].existsOne(x, x == 1)",
                "cel.bind(x, 1, x == 1)",
                "math.greatest(1, 2) == 2",
                "base64.encode(b'a') == 'YQ=='");
    }

    /** A definition with one rule. */
    public static ObjectNode definition(String rule) {
        ObjectNode definition = BudgetCases.definition("{type: object, properties: {a: {type: string, maxLength: 9}}}");
        definition
                .withObject("/spec/versions/0/schema/openAPIV3Schema/properties/spec")
                .withArray("x-kubernetes-validations")
                .addObject()
                .put("rule", rule);
        return definition;
    }
}
