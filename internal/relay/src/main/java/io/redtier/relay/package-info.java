/** The relay process: its ports, its configuration, and the authentication of Redis nodes and the operator. */
package io.redtier.relay;
