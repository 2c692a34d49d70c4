/** Decides whether a new request may replace the one that an object has. Pure. */
package io.redtier.kubectl.request;
