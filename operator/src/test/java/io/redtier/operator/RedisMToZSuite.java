package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.ExcludePackages;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The other half of {@link RedisAToLSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@ExcludePackages("io.redtier.operator.rediscluster.chaos")
@IncludeClassNamePatterns(".*\\.[M-Z][^.]*IT")
@ExcludeClassNamePatterns(OperatorAToRSuite.QUARKUS_TESTS)
class RedisMToZSuite {}
