# The image of kubectl redtier, for check and render in CI and in Compose. It contains no kubectl. From the project's root:
#
#   docker build -f plugin/Dockerfile -t redtier/plugin:2.0.0-SNAPSHOT .
#
# ./redtier images builds all images, also where Docker Hub can't be reached.

# The base needs Java 25 or later. The JDK only compiles the sources.
ARG BASE=docker.io/library/eclipse-temurin:25-jre-noble
ARG JDK=docker.io/library/eclipse-temurin:25-jdk

# Jars are the same for every CPU architecture, so they are compiled once.
FROM --platform=$BUILDPLATFORM ${JDK} AS build
WORKDIR /redtier
COPY . .
RUN --mount=type=cache,target=/root/.m2 sh dev/demo/image/assemble plugin

FROM ${BASE}
COPY --from=build /image/libraries /
COPY --from=build /image/app /
# A new volume at this path inherits the owner, so that render can write to it.
COPY --from=build --chown=1001:0 /image/policy /policy
ENV LC_ALL=C.UTF-8
USER 1001:0
# Java warns about Protocol Buffers without the last option.
ENTRYPOINT ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-Dsun.misc.unsafe.memory.access=allow", "-jar", "/deployments/kubectl-redtier.jar"]
# Last, so that another version has the same layers.
ARG BASE
ARG VERSION=unreleased
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Redtier plugin" \
      org.opencontainers.image.description="Checks Redtier's manifests and renders policy documents without a cluster" \
      org.opencontainers.image.vendor="Redtier" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.base.name="${BASE}"
