package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.ExcludePackages;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The first half, by name, of the tests of the operator's parts against real Redis. See {@link ChaosSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@ExcludePackages("io.redtier.operator.rediscluster.chaos")
@IncludeClassNamePatterns(".*\\.[A-L][^.]*IT")
@ExcludeClassNamePatterns({OperatorAToRSuite.QUARKUS_TESTS, ".*JsonLogIT"})
class RedisAToLSuite {}
