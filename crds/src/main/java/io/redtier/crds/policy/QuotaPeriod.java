package io.redtier.crds.policy;

/** How often a calendar quota starts again. */
public enum QuotaPeriod {
    /** At the start of each day. */
    Day,
    /** At the start of each month. */
    Month
}
