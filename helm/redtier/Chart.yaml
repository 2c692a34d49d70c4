apiVersion: v2
name: redtier
description: The Redtier operator and its CRDs, which provide a managed Redis caching tier
type: application
version: 2.0.0-SNAPSHOT
appVersion: 2.0.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [redis, cache, rate-limit, operator]
