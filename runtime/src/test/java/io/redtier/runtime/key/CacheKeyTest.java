package io.redtier.runtime.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CacheKeyTest {
    record Customer(long id) {}

    record Vendor(long id) {}

    /** Equal by its id alone, and remembers its hash code. */
    static class Entity {
        final Long id;
        final Object session = new Object();
        int hash;

        Entity(Long id) {
            this.id = id;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Entity entity && id != null && id.equals(entity.id);
        }

        @Override
        public int hashCode() {
            hash = Objects.hashCode(id);
            return hash;
        }
    }

    static final class Tags extends ArrayList<String> {
        boolean all;

        @Override
        public boolean equals(Object other) {
            return other instanceof Tags tags && all == tags.all && super.equals(tags);
        }

        @Override
        public int hashCode() {
            return Boolean.hashCode(all);
        }
    }

    private static KeyParts arguments(Object... parts) {
        return new KeyParts(parts);
    }

    @Test
    void keysOfFormat1KeepTheirText() throws UnstableKeyException {
        assertThat(CacheKey.of(42L).text()).isEqualTo("42");
        assertThat(CacheKey.of(arguments()).text()).isEqualTo("()");
        assertThat(CacheKey.of(arguments("a,b", null)).text()).isEqualTo("(a\\,b,null)");
        assertThat(CacheKey.of(new Customer(7)).text()).isEqualTo("(7)");
        assertThat(CacheKey.of(Set.of(10, 9)).text()).isEqualTo("(9,10)");
    }

    @Test
    void differentKeysHaveDifferentIdentities() throws UnstableKeyException {
        List<String> identities = new ArrayList<>();
        for (Object key : List.of(
                7,
                7L,
                "7",
                '7',
                new BigDecimal("7"),
                new BigDecimal("7.0"),
                new Customer(7),
                new Vendor(7),
                List.of(7L),
                Set.of(7L),
                new long[] {7},
                arguments(7L),
                arguments((Object) null),
                arguments("null"),
                List.of("a", "b"),
                List.of("a,b"),
                List.of(List.of("a"), "b"),
                Locale.FRANCE,
                "fr_FR",
                new Entity(7L),
                new Entity(8L))) {
            identities.add(CacheKey.of(key).identity());
        }
        assertThat(identities).doesNotHaveDuplicates();
    }

    @Test
    void equalKeysAreTheSame() throws UnstableKeyException {
        Entity hashed = new Entity(7L);
        assertThat(hashed.hashCode()).isEqualTo(7);

        assertThat(CacheKey.of(new Entity(7L) {})).as("an equal subclass").isEqualTo(CacheKey.of(hashed));
        assertThat(CacheKey.of(hashed)).isEqualTo(CacheKey.of(new Entity(7L)));
        assertThat(CacheKey.of(new LinkedHashSet<>(List.of("b", "a"))))
                .isEqualTo(CacheKey.of(new LinkedHashSet<>(List.of("a", "b"))));
        assertThat(CacheKey.of(new HashMap<>(Map.of("b", 1, "aa", 2))))
                .isEqualTo(CacheKey.of(new TreeMap<>(Map.of("b", 1, "aa", 2))));
        assertThat(CacheKey.of(arguments(new int[] {1}, "a"))).isEqualTo(CacheKey.of(arguments(new int[] {1}, "a")));
    }

    @Test
    void keysWithoutAStableIdentityAreNamed() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);

        assertThatThrownBy(() -> CacheKey.of(arguments("a", new Object())))
                .hasMessageContaining("java.lang.Object has no identity");
        assertThatThrownBy(() -> CacheKey.of(this)).hasMessageContaining("CacheKeyTest does not implement equals");
        assertThatThrownBy(() -> CacheKey.of(new Entity(null)))
                .hasMessageContaining("is not equal to a copy of itself");
        assertThatThrownBy(() -> CacheKey.of(new Tags())).hasMessageContaining("compares more than its elements");
        assertThatThrownBy(() -> CacheKey.of(cycle)).hasMessageContaining("contains itself");
    }
}
