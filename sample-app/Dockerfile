# The image of the sample shop. From the project's root:
#
#   docker build -f sample-app/Dockerfile -t redtier/sample-app:2.0.0-SNAPSHOT .
#
# ./redtier images builds all images, also where Docker Hub can't be reached.

# The base needs Java 25 or later. The JDK only compiles the sources.
ARG BASE=docker.io/library/eclipse-temurin:25-jre-noble
ARG JDK=docker.io/library/eclipse-temurin:25-jdk

# Jars are the same for every processor: compiled once, on that of this machine.
FROM --platform=$BUILDPLATFORM ${JDK} AS build
WORKDIR /redtier
COPY . .
RUN --mount=type=cache,target=/root/.m2 sh dev/demo/image/assemble sample-app

FROM ${BASE}
COPY --from=build /image/libraries /
COPY --from=build /image/app /
WORKDIR /deployments
# What the JVM may take; a Deployment may set the same variable.
ENV JAVA_TOOL_OPTIONS="-XX:MaxRAMPercentage=50 -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError"
EXPOSE 8080
# Any other user will do as well: nothing is written but to /tmp.
USER 1001:0
# Java prints warnings about Netty without the two options before -jar.
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-Dsun.misc.unsafe.memory.access=allow", "-jar", "/deployments/quarkus-run.jar"]
# Last, so that another version has the same layers.
ARG BASE
ARG VERSION=unreleased
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Redtier sample app" \
      org.opencontainers.image.description="A shop on PostgreSQL that caches, locks and limits with Redtier; needs DB_URL" \
      org.opencontainers.image.vendor="Redtier" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}" \
      org.opencontainers.image.base.name="${BASE}"
