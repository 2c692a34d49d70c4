package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The first half, by name, of the tests of an operator in the same process, on one embedded Kubernetes. See {@link ChaosSuite}.
 */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@IncludeClassNamePatterns(".*\\.[A-R][^.]*IT")
@ExcludeClassNamePatterns("(?!" + OperatorAToRSuite.QUARKUS_TESTS + ").*")
class OperatorAToRSuite {

    /**
     * The classes with {@code @QuarkusTest}. A tag would not do: a JVM that only loads one of them builds the whole application.
     * A class that is missing here runs in a Redis suite.
     */
    static final String QUARKUS_TESTS =
            ".*\\.((rediscluster|backup)\\.\\w+|OperatorHttp|ExternalRedis|Policy|ShardedPolicy"
                    + "|WorkloadIsolation|LongScripts|NodeSpread|VolumeExpansion|Webhook)IT$";
}
