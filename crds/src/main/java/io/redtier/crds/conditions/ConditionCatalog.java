package io.redtier.crds.conditions;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of each kind. Every nested interface of the listed classes declares one, with its {@code TYPE}. */
public enum ConditionCatalog {
    REDIS_CLUSTER(RedisClusterConditions.class, FeatureConditions.class, MigrationConditions.class),
    REDIS_BACKUP(BackupConditions.class),
    EXTERNAL_REDIS(ExternalRedisConditions.class),
    POLICY(PolicyConditions.class);

    @SuppressWarnings("ImmutableEnumChecker") // The map is unmodifiable.
    private final Map<String, ConditionType> types;

    ConditionCatalog(Class<?>... groups) {
        types = Stream.concat(Stream.of(groups), Stream.of(SharedConditions.class))
                .flatMap(ConditionCatalog::declaredIn)
                .collect(Collectors.toUnmodifiableMap(ConditionType::name, type -> type));
    }

    /** Returns the condition type; empty if only another version knows it. */
    public Optional<ConditionType> type(String name) {
        return Optional.ofNullable(types.get(name));
    }

    public Optional<Reason> reason(String type, String reason) {
        return type(type).flatMap(found -> found.reason(reason));
    }

    static Stream<ConditionType> declaredIn(Class<?> group) {
        return Stream.of(group.getClasses()).map(declaration -> {
            try {
                return (ConditionType) declaration.getField("TYPE").get(null);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(declaration + " must declare the constant TYPE", e);
            }
        });
    }
}
