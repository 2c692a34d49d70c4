/** Assembles the programs of the sidecar image. */
package io.redtier.image;
