package io.redtier.sample;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The tests that start servers run as three suites. The classes of this one share one start of the shop, so each
 * has users, products and orders of its own, and expects others to have used the shop before. {@link OutageSuite} and
 * {@link OwnSetupSuite} have the rest.
 */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.sample")
@IncludeClassNamePatterns(".*IT")
@ExcludeClassNamePatterns({OutageSuite.CLASSES, OwnSetupSuite.CLASSES})
class ShopSuite {}
