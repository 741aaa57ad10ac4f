# Container image of a node, with the folder and the variables of Nacos' image (MODE, JVM_XMX,
# NACOS_APPLICATION_PORT, ...; see docs/settings.md). After ./pharos package:
#   docker build -f deploy/Dockerfile -t pharos target
#   docker run -e MODE=standalone -p 8848:8848 -p 9848:9848 -v pharos:/home/nacos/data pharos
# The heap may use a quarter of the container's memory (docker run --memory); JVM_XMX sets another limit.
# Custom settings belong in /home/nacos/init.d/custom.properties. Port 7848 is for other nodes.
FROM debian:12-slim

ARG VERSION=0.3.0
ARG PLATFORM=linux-x86_64
ADD pharos-server-${VERSION}-${PLATFORM}.tar.gz /home/
RUN mv "/home/pharos-server-${VERSION}" /home/nacos \
    && useradd --uid 1000 --home-dir /home/nacos nacos \
    && chown -R nacos /home/nacos/conf /home/nacos/data /home/nacos/logs

# The output of a container is a log, like that of a service of systemd. So the first start does not show
# the administrator's password there; docker exec CONTAINER bin/pharos user reset nacos makes one.
ENV JOURNAL_STREAM=container

USER nacos
WORKDIR /home/nacos
VOLUME /home/nacos/data
EXPOSE 8848 9848 7848
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=30s --timeout=10s \
    CMD /home/nacos/bin/pharos status || exit 1
ENTRYPOINT ["/home/nacos/bin/startup.sh", "--foreground"]
