# SPDX-License-Identifier: Apache-2.0
#
# Build the image with "docker build -t gossip .". See docs/operations/installation.md for how to run it.
ARG BUILD_IMAGE=maven:3.10-eclipse-temurin-25
ARG BASE_IMAGE=debian:bookworm-slim

FROM ${BUILD_IMAGE} AS build
WORKDIR /source
COPY . .
RUN mvn -B -ntp -Dmaven.test.skip=true -pl gossip-cli -am package
# The AOT cache records the path of the jar, so it is built at the final location.
# The copied files have the permissions of the checkout, which may exclude the user of the image.
WORKDIR /opt/gossip
RUN mkdir bin lib && cp /source/gossip-cli/target/gossip.jar lib/ \
 && /source/deploy/docker/build-runtime /opt/gossip/lib/gossip.jar /opt/gossip/runtime \
 && cp /source/deploy/docker/healthcheck /source/deploy/docker/entrypoint . \
 && ln -s ../entrypoint bin/gossip \
 && chmod -R a+rX . \
 && mkdir /data

FROM ${BASE_IMAGE}
LABEL org.opencontainers.image.title="gossip" \
      org.opencontainers.image.description="Cluster membership and shared state by gossip" \
      org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /opt/gossip /opt/gossip
COPY --from=build --chown=10001:10001 /data /var/lib/gossip
WORKDIR /opt/gossip
# The heap gets half of the container's memory. The rest is for buffers, classes, compression and threads. To change an option,
# override the whole variable. If an -XX option appears twice, the last one takes effect.
ENV JDK_JAVA_OPTIONS="-XX:MaxRAMPercentage=50 -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError"
# This makes glibc return the memory that the JIT compiler has freed to the operating system.
ENV MALLOC_MMAP_THRESHOLD_=30000
ENV LC_ALL=C.UTF-8
ENV PATH=/opt/gossip/bin:$PATH
USER 10001:10001
VOLUME /var/lib/gossip
EXPOSE 8080/tcp 7280/udp
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=4s --start-period=20s --retries=3 CMD ["/opt/gossip/healthcheck"]
# The script execs the JVM, so SIGTERM reaches the member. Arguments after the image name go to the program.
ENTRYPOINT ["/opt/gossip/entrypoint"]
