# Container image of a node, built from the sources; see docs/containers.md.
#   docker build -t pharos:0.8.0 .
# deploy/Dockerfile makes the same image from an archive.
FROM node:26-bookworm-slim AS node

FROM eclipse-temurin:25-jdk-noble AS unpacked

# The Maven wrapper downloads and unpacks Maven with these.
RUN apt-get update \
    && apt-get install -y --no-install-recommends curl unzip \
    && rm -rf /var/lib/apt/lists/*
COPY --from=node /usr/local /usr/local

WORKDIR /src
# A step of its own, because ./pharos package goes on without a console that cannot be built.
COPY bin/common.sh bin/
COPY testkit/programs.sh testkit/
COPY console console
RUN console/build.sh

COPY . .
RUN ./pharos package \
    && mkdir /home/nacos \
    && tar -xzf target/pharos-server-*-linux-*.tar.gz -C /home/nacos --strip-components=1

# From here on, Dockerfile and deploy/Dockerfile are the same.
FROM debian:12-slim

# COPY keeps the modification times of the jars, without which Java ignores lib/*.aot.
COPY --from=unpacked /home/nacos /home/nacos
RUN useradd --uid 1000 --user-group --home-dir /home/nacos nacos \
    && chown -R nacos /home/nacos/conf /home/nacos/data /home/nacos/logs

# The output of a container is a log, like that of a service of systemd. So the first start does not show
# the administrator's password there; docker exec CONTAINER pharos user reset nacos makes one.
ENV JOURNAL_STREAM=container
ENV PATH=/home/nacos/bin:$PATH

# A number, because Kubernetes cannot tell from a name that the user is not root.
USER 1000
WORKDIR /home/nacos
VOLUME /home/nacos/data
EXPOSE 8848 9848 7848
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=30s --timeout=10s \
    CMD PHAROS_SERVER= /home/nacos/bin/pharos status || exit 1
ENTRYPOINT ["/home/nacos/bin/startup.sh", "--foreground"]
