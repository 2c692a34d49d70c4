package io.redtier.operator;

import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.LocationProvider;
import java.nio.file.Path;
import java.util.Set;

/** Tells ArchUnit where the operator's classes are. Given a package name, it would search every jar on the class path. */
public final class OperatorClasses implements LocationProvider {

    @Override
    public Set<Location> get(Class<?> testClass) {
        return Set.of(Location.of(Path.of("target/classes/io/redtier/operator").toAbsolutePath()));
    }
}
