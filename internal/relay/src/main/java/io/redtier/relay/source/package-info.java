/** Finds, connects to and observes the primaries of the source. Nothing in this package modifies the source. */
package io.redtier.relay.source;
