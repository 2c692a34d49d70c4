/** The values that the earlier phases of a reconciliation pass to the code that builds Kubernetes objects. */
@NullMarked
package io.redtier.operator.rediscluster.inputs;

import org.jspecify.annotations.NullMarked;
