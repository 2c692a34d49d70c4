package io.redtier.runtime.tag;

import io.redtier.runtime.contract.TagNames;

/**
 * The tags of a cached value.
 *
 * @param hashes   of the tags, see {@link TagNames#hashes}; never modified
 * @param position in the tag log before the value was loaded; only later invalidations apply to the value
 */
public record EntryTags(long[] hashes, long position) {}
