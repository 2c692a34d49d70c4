package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The second half of the tests described in {@link OperatorAToPSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@IncludeClassNamePatterns(".*\\.[Q-Z][^.]*IT")
@ExcludeClassNamePatterns("(?!" + OperatorAToPSuite.QUARKUS_TESTS + ").*")
class OperatorQToZSuite {}
