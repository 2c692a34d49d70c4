/** What the operator's sampling of keys costs Redis and its clients. */
package io.redtier.benchmarks.usage;
