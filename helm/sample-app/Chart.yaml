apiVersion: v2
name: redtier-sample-app
description: The Redtier sample shop in a production-style setup, with autoscaling, canary and blue/green releases
type: application
version: 2.0.0-SNAPSHOT
appVersion: 2.0.0-SNAPSHOT
kubeVersion: ">=1.30.0-0"
keywords: [redis, cache, rate-limit, sample]
