# The image of the operator. From the project's root:
#
#   docker build -f operator/Dockerfile -t redtier/operator:2.0.0-SNAPSHOT .
#
# ./redtier images builds all images, also where Docker Hub can't be reached.

# The base needs Java 25 or later. The JDK only compiles the sources.
ARG BASE=docker.io/library/eclipse-temurin:25-jre-noble
ARG JDK=docker.io/library/eclipse-temurin:25-jdk

# Jars are the same for every processor: compiled once, on that of this machine.
FROM --platform=$BUILDPLATFORM ${JDK} AS build
WORKDIR /redtier
COPY . .
RUN --mount=type=cache,target=/root/.m2 sh dev/demo/image/assemble operator

FROM ${BASE}
COPY --from=build /image/libraries /
COPY --from=build /image/app /
WORKDIR /deployments
EXPOSE 8080 8443
# Any other user will do as well: nothing is written but to /tmp.
USER 1001:0
# Flags of a file give way to those in JAVA_TOOL_OPTIONS, and Java prints no line about them. The chart gives its own javaOptions.
# Java prints warnings about Netty without the two options before -jar.
ENTRYPOINT ["java", "-XX:Flags=/deployments/jvm.flags", "--enable-native-access=ALL-UNNAMED", "-Dsun.misc.unsafe.memory.access=allow", "-jar", "/deployments/quarkus-run.jar"]
# Last, so that another version has the same layers.
ARG BASE
ARG VERSION=unreleased
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Redtier operator" \
      org.opencontainers.image.description="Reconciles RedisCluster, CachePolicy and RateLimitPolicy on Kubernetes" \
      org.opencontainers.image.vendor="Redtier" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.base.name="${BASE}"
