apiVersion: v2
name: redtier-sidecar
description: Templates that put the Redtier sidecar into the pods of your own chart, where the admission webhook does not
type: library
version: 0.3.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [redis, cache, rate-limit, sidecar]
