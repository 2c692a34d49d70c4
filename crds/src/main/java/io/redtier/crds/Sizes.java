package io.redtier.crds;

/** The least that a size in memory or on disk can be meant to be: {@code 512m} is half a byte, {@code 512} are 512 bytes. */
public final class Sizes {

    /** CEL: a quantity of at least 1Mi, for fields that take numbers and text. */
    public static final String AT_LEAST_1MI =
            "(type(self) == int && self >= 1048576) || (type(self) == string && isQuantity(self) && !quantity(self).isLessThan(quantity('1Mi')))";

    public static final String AT_LEAST_1MI_MESSAGE =
            "use a size of at least 1Mi, such as 512Mi or 2Gi; a number without a unit means bytes, and m means a thousandth";

    private Sizes() {}
}
