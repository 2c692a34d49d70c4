package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The tests of {@code ./redtier test} that start servers run as four suites, two at a time: the classes of one share what the
 * first of them starts. Each class belongs to exactly one by its package and its tags. This one has those on the one arena of the
 * chaos tests.
 */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator.rediscluster.chaos")
@IncludeClassNamePatterns(".*IT")
class ChaosSuite {}
