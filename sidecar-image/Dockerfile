# The image of the sidecar and the other programs that the operator deploys. From the project's root:
#
#   docker build -f sidecar-image/Dockerfile -t redtier/sidecar:2.0.0-SNAPSHOT .
#
# ./redtier images builds all images, also where Docker Hub can't be reached.

# The base needs Java 25 or later. The JDK only compiles the sources.
ARG BASE=docker.io/library/eclipse-temurin:25-jre-noble
ARG JDK=docker.io/library/eclipse-temurin:25-jdk
# The base for the platform of this machine, and the platform of the image. Only podman and buildah need these arguments.
ARG NATIVE_BASE=${BASE}
ARG IMAGE_PLATFORM=${TARGETPLATFORM}

# Jars are the same for every processor: compiled once, on that of this machine.
FROM --platform=$BUILDPLATFORM ${JDK} AS build
WORKDIR /redtier
COPY . .
RUN --mount=type=cache,target=/root/.m2 sh dev/demo/image/assemble sidecar-image

# Chooses the JVM options for the Java of the base, and trains the AOT cache. The cache records the paths and times of the jars.
FROM --platform=$BUILDPLATFORM ${NATIVE_BASE} AS train
ARG BUILDPLATFORM
ARG IMAGE_PLATFORM
USER 0
COPY --from=build /image/libraries /
COPY --from=build /image/app /
COPY --from=build /image/training /training
# The jars of releases before 1.0.0 have no training run.
RUN if [ -f /training/train ]; then sh /training/train /deployments "$IMAGE_PLATFORM" "$BUILDPLATFORM"; fi \
    && mkdir /trained && cp /deployments/jvm.options /trained/ \
    && if [ -f /deployments/sidecar.aot ]; then mv /deployments/sidecar.aot /trained/; fi \
    && chmod -R u=rwX,go=rX /trained

FROM ${BASE}
COPY --from=build /image/libraries /
COPY --from=build /image/app /
COPY --from=train /trained /deployments
WORKDIR /deployments
# Else the C library keeps memory that Java has given back.
ENV MALLOC_ARENA_MAX=1 MALLOC_TRIM_THRESHOLD_=131072
EXPOSE 8080 9901
# Any other user will do as well: nothing is written.
USER 1001:0
ENTRYPOINT ["/bin/sh", "/deployments/start-sidecar"]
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
