/** Facts about the network of the Kubernetes cluster: its DNS domain, and the zones of its pods. */
package io.redtier.operator.network;
