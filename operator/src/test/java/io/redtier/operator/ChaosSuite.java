package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The integration tests of {@code ./redtier test} run as five suites of similar length, all at the same time. The classes of a suite
 * share what the first of them starts. Each class belongs to exactly one suite, by its package and its name. This suite
 * has the chaos tests, which share one arena, and {@link JsonLogIT}, which reuses the compiled rules of its CRDs.
 */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator.rediscluster.chaos")
@SelectClasses(JsonLogIT.class)
@IncludeClassNamePatterns(".*IT")
class ChaosSuite {}
