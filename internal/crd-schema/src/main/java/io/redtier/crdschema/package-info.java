/** Prunes, defaults and validates custom resources as a Kubernetes API server does, with its messages. No I/O. */
package io.redtier.crdschema;
