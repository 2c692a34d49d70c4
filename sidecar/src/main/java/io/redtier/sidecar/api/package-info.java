/** The local API, which translates HTTP calls of the pod's app to the library. docs/openapi.yaml describes it. */
package io.redtier.sidecar.api;
