# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"

x-common: &common
  restart: always
  logging:
    driver: json-file
    options:
      max-size: "50m"
      max-file: "3"

services:
  wefe-gateway:
    <<: *common
    image: wefe-fixture/wefe-gateway-stand-in:3.8.3
    container_name: wefe-gateway
    hostname: wefe-gateway
    command: ["wefe-gateway"]
    environment:
      - TZ=${TZ:-Asia/Shanghai}
      - JAVA_OPTS=${JAVA_OPTS:--Xms256m -Xmx1024m}
    ports:
      - "50051-50052:50051-50052"
    volumes:
      - ./config:/opt/service/config:ro
      - /data/logs/wefe-gateway:/data/logs/wefe-gateway
      - /etc/localtime:/etc/localtime:ro
    extra_hosts:
      - "mysql.service:127.0.0.1"
      - "clickhouse.service:127.0.0.1"
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD-SHELL", "nc -w 1 127.0.0.1 50051 < /dev/null"]
      interval: 15s
      timeout: 5s
      retries: 10
      start_period: 60s
    networks:
      - wefe

networks:
  wefe:
    external: true
    name: wefe
