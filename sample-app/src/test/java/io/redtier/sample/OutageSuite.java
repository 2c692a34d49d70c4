package io.redtier.sample;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** What stops a server that others would miss, or needs another set-up. See {@link ShopSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.sample")
@IncludeClassNamePatterns(".*IT")
@IncludeTags(OutageSuite.TAG)
public class OutageSuite {
    /** On each of its classes. */
    public static final String TAG = "outage";
}
