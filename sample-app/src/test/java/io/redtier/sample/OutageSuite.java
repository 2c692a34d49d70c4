package io.redtier.sample;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** What stops a server that others would miss. See {@link ShopSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.sample")
@IncludeClassNamePatterns(OutageSuite.CLASSES)
class OutageSuite {
    /**
     * By name and not by tag: reading a tag loads the class, and Quarkus builds the shop for each set-up that it finds in a loaded
     * class.
     */
    static final String CLASSES = ".*\\.(Database|Outages|RedisDown)IT";
}
