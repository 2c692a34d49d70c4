package io.redtier.crdschema;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelOptions;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.OptionalType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelStringExtensions;
import dev.cel.parser.CelStandardMacro;
import java.util.EnumSet;

/** The variables and functions that rules may use. */
public final class RuleEnvironment {

    private static final CelOptions OPTIONS = CelOptions.current()
            .enableHeterogeneousNumericComparisons(true)
            .enableReservedIds(true)
            .build();

    private static final CelStringExtensions STRINGS =
            CelExtensions.strings(EnumSet.complementOf(EnumSet.of(CelStringExtensions.Function.REVERSE)));

    private static final CelStringExtensions STRINGS_WITHOUT_FORMAT = CelExtensions.strings(EnumSet.complementOf(
            EnumSet.of(CelStringExtensions.Function.REVERSE, CelStringExtensions.Function.FORMAT)));

    /** To evaluate rules. {@code self} has no static type, since values are maps and lists without one. */
    static final Cel UNTYPED = CelFactory.plannerCelBuilder()
            // The default parser takes much longer in a JVM that has just started.
            .setOptions(OPTIONS.toBuilder().enablePrattParser(true).build())
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addCompilerLibraries(STRINGS, CelExtensions.sets(), CelExtensions.optional())
            .addRuntimeLibraries(STRINGS_WITHOUT_FORMAT, CelExtensions.sets(), CelExtensions.optional())
            .addFunctionBindings(QuantityFunctions.bindings())
            .addFunctionBindings(FormatFunction.binding())
            .build();

    private RuleEnvironment() {}

    /** To check rules against the type of {@code self}, and to know the types of what is in them. */
    @SuppressWarnings("deprecation") // What replaces enableHomogeneousLiterals needs a runtime, too.
    public static CelCompiler typed(CelType self, CelTypeProvider objects, boolean optionalOldSelf) {
        CelType old = optionalOldSelf ? OptionalType.create(self) : self;
        return CelCompilerFactory.standardCelCompilerBuilder()
                .setOptions(OPTIONS.toBuilder().enableHomogeneousLiterals(true).build())
                .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                .addVar("self", self)
                .addVar("oldSelf", old)
                .setTypeProvider(objects)
                .addLibraries(STRINGS, CelExtensions.sets(), CelExtensions.optional())
                .addFunctionDeclarations(QuantityFunctions.declarations())
                .build();
    }
}
