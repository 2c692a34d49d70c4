/** The pure rules of sidecar injection and interception, which the operator and the offline check share. */
package io.redtier.compiler.injection;
