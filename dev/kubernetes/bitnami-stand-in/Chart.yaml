# This is not Bitnami's chart, whose images the test cluster cannot pull. It was written for the case "bitnami" from the facts
# of bitnami/redis 23.1.1 that a migration depends on: object names, selectors, ports, the password file, announced host names,
# the NetworkPolicy and the default directives.
# Unlike that chart, it runs the official image in two pods, has no volumes, TLS or shutdown hooks, and always starts its
# first pod as the primary.
apiVersion: v2
name: redis
description: A stand-in for Bitnami's Redis chart, for tests
version: 0.1.0
