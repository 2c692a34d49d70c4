package io.redtier.operator;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The other half of {@link OperatorAToPSuite}. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.operator")
@IncludeClassNamePatterns(".*\\.[Q-Z][^.]*IT")
@IncludeTags(OperatorAToPSuite.TAG)
class OperatorQToZSuite {}
