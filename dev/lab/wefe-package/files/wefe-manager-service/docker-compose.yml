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
  wefe-manager-service:
    <<: *common
    image: wefe-fixture/wefe-manager-service-stand-in:3.8.3
    container_name: wefe-manager-service
    hostname: wefe-manager-service
    command: ["wefe-manager-service"]
    environment:
      - TZ=${TZ:-Asia/Shanghai}
      - JAVA_OPTS=${JAVA_OPTS:--Xms256m -Xmx1024m}
    ports:
      - "8085:8080"
    volumes:
      - ./config:/opt/service/config:ro
      - ./cert:/opt/service/cert:ro
      - /data/logs/wefe-manager-service:/data/logs/wefe-manager-service
      - /etc/localtime:/etc/localtime:ro
    extra_hosts:
      - "mongodb.service:127.0.0.1"
      - "fisco.service:127.0.0.1"
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD-SHELL", "nc -w 1 127.0.0.1 8080 < /dev/null"]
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
