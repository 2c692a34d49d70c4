# The image of the sidecar. From the project's root:
#
#   docker build -f sidecar/Dockerfile -t redtier/sidecar:0.3.0-SNAPSHOT .
#
# ./redtier images builds all three, also where Docker Hub can't be reached.

# Any Java from 17 on will do. 21 gets updates into 2029; later ones print warnings about what Netty does.
ARG BASE=docker.io/library/eclipse-temurin:21-jre
ARG JDK=docker.io/library/eclipse-temurin:21-jdk

# Jars are the same for every processor: compiled once, on that of this machine.
FROM --platform=$BUILDPLATFORM ${JDK} AS build
WORKDIR /redtier
COPY . .
RUN --mount=type=cache,target=/root/.m2 sh dev/demo/image/assemble sidecar

FROM ${BASE}
COPY --from=build /image/libraries /
COPY --from=build /image/app /
WORKDIR /deployments
# Else the C library keeps memory that Java has given back.
ENV MALLOC_ARENA_MAX=1 MALLOC_TRIM_THRESHOLD_=131072
EXPOSE 8080 9901
# Any other user will do as well: nothing is written.
USER 1001:0
ENTRYPOINT ["java", "@/deployments/jvm.options", "-jar", "/deployments/sidecar.jar"]
# Last, so that another version has the same layers.
ARG BASE
ARG VERSION=unreleased
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Redtier sidecar" \
      org.opencontainers.image.description="Applies limits and caches responses in front of an app in any language" \
      org.opencontainers.image.vendor="Redtier" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.base.name="${BASE}"
