# Container image of a node, built from the archive with a Java runtime; see docs/containers.md.
# The last word is the folder of the archive; ./pharos package writes it to target:
#   docker build -f deploy/Dockerfile -t pharos:0.8.0 target
# On ARM, add --build-arg PLATFORM=linux-aarch64.
FROM debian:12-slim AS unpacked

ARG VERSION=0.8.0
ARG PLATFORM=linux-x86_64
ADD pharos-server-${VERSION}-${PLATFORM}.tar.gz /home/
RUN mv "/home/pharos-server-${VERSION}" /home/nacos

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
