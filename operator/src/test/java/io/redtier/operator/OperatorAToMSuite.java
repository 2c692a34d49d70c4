package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The first third, by name, of the tests of an operator in the same process, on one embedded Kubernetes. See {@link ChaosSuite}.
 */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@IncludeClassNamePatterns(".*\\.[A-M][^.]*IT")
@IncludeTags(OperatorAToMSuite.TAG)
class OperatorAToMSuite {

    /** Which {@code @QuarkusTest} brings with it. */
    static final String TAG = "io.quarkus.test.junit.QuarkusTest";
}
