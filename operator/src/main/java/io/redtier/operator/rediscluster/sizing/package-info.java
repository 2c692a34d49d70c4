/** How much memory a Redis container needs in addition to its data, and the warnings when it has too little. */
package io.redtier.operator.rediscluster.sizing;
