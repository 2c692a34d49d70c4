package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The second third of the tests described in {@link OperatorAToMSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@IncludeClassNamePatterns(".*\\.[N-S][^.]*IT")
@IncludeTags(OperatorAToMSuite.TAG)
class OperatorNToSSuite {}
