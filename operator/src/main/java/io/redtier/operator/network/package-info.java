/** Facts about the network of the Kubernetes cluster: its DNS domain, its notation of networks, and the zones of its pods. */
package io.redtier.operator.network;
