/**
 * The policy document: its model, JSON form and validation.
 *
 * <p>A public contract between the operator, which writes the document, and the runtime, which reads it. It needs
 * Jackson and nothing else: neither Redis nor Kubernetes.
 */
package io.redtier.runtime.document;
