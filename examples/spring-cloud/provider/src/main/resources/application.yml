spring:
  application:
    name: provider
  config:
    import: optional:nacos:provider.properties
  cloud:
    nacos:
      server-addr: ${NACOS_ADDRESS:127.0.0.1:8848}
      username: ${NACOS_USERNAME:}
      password: ${NACOS_PASSWORD:}

server:
  port: 0 # any free one; consumers get it from the registry
