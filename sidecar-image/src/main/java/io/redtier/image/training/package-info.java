/** Runs while the image is built: chooses the JVM options for the base image, and trains the AOT cache. */
package io.redtier.image.training;
