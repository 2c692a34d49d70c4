/** Prepares objects for a release of Redtier that does not serve {@code redtier.io/v1}. */
package io.redtier.kubectl.rollback;
