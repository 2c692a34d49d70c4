/** Blocking connections that speak the Redis protocol, with bounded replies. */
package io.redtier.relay.resp;
