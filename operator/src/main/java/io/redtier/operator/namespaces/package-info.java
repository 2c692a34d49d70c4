/** Which of the namespaces in {@code watchNamespaces} the operator can access, and how it reports the others. */
package io.redtier.operator.namespaces;
