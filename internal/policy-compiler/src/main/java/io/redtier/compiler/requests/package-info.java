/** The requests that users make through annotations, as the plugin writes and the operator reads them. Pure. */
package io.redtier.compiler.requests;
