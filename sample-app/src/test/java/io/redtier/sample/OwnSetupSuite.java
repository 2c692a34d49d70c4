package io.redtier.sample;

import org.junit.platform.suite.api.ExcludeEngines;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Classes that each build their own shop or start an API server. Only {@code ./redtier test --full} runs this suite. */
@Suite
@ExcludeEngines("archunit")
@SelectPackages("io.redtier.sample")
@IncludeClassNamePatterns(OwnSetupSuite.CLASSES)
class OwnSetupSuite {
    static final String CLASSES = ".*\\.(AnswerTimeLimit|Chart|PagePause|WithoutPolicy)IT";
}
