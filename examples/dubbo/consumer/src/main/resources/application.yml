dubbo:
  application:
    name: dubbo-consumer
    qos-enable: false # both applications would open the same port
  registry:
    address: nacos://${NACOS_ADDRESS:127.0.0.1:8848}
    username: ${NACOS_USERNAME:}
    password: ${NACOS_PASSWORD:}
  consumer:
    timeout: 5000 # the first call to a new provider can take longer than the default of 1 second
