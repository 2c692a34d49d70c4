package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.ExcludePackages;
import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** What has no operator: its parts against real Redis. See {@link ChaosSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@ExcludePackages("io.redtier.operator.rediscluster.chaos")
@IncludeClassNamePatterns(".*IT")
@ExcludeTags(OperatorAToMSuite.TAG)
class RedisSuite {}
