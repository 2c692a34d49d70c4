/** Shares threads between tenants, so that the slow work of one tenant does not delay the others. */
package io.redtier.operator.threads;
