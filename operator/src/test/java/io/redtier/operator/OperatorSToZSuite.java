package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeClassNamePatterns;
import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The second half of the tests described in {@link OperatorAToRSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@IncludeClassNamePatterns(".*\\.[S-Z][^.]*IT")
@ExcludeClassNamePatterns("(?!" + OperatorAToRSuite.QUARKUS_TESTS + ").*")
class OperatorSToZSuite {}
