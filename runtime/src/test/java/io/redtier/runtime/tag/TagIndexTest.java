package io.redtier.runtime.tag;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TagIndexTest {
    @Test
    void staysBoundedAndKeepsPrunedTagsInvalid() {
        TagIndex index = new TagIndex();
        for (long version = 1; version <= 200_000; version++) {
            index.add(version, version);
            index.raiseFloor(version - 50_000);
        }
        assertThat(index.size()).isBetween(50_000, 64_000);
        assertThat(index.isCurrent(new EntryTags(new long[] {7}, 6))).isFalse();
        assertThat(index.isCurrent(new EntryTags(new long[] {7}, 150_000))).isTrue();
        assertThat(index.isCurrent(new EntryTags(new long[] {7, 150_001}, 150_000)))
                .isFalse();
        assertThat(index.isCurrent(new EntryTags(new long[0], 0))).isTrue();
    }
}
