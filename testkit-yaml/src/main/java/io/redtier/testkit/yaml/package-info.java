/** Lets the test kit read Kubernetes manifests. Applications use {@code io.redtier.testkit.PolicyManifests} instead. */
package io.redtier.testkit.yaml;
