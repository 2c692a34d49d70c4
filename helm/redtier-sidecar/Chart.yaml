apiVersion: v2
name: redtier-sidecar
description: Templates that add the Redtier sidecar to the pods of your own chart, as an alternative to the admission webhook
type: library
version: 2.0.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [redis, cache, rate-limit, sidecar]
