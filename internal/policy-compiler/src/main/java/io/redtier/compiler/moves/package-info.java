/** Decides how long a policy keeps the location that it had before a change of its key prefix or its Redis. */
package io.redtier.compiler.moves;
