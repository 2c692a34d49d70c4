/** The contract between the operator and the relay: its configuration, its status, and a client. */
package io.redtier.relay.api;
