# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"

x-common: &common
  restart: always
  privileged: true
  logging:
    driver: json-file
    options:
      max-size: "50m"
      max-file: "3"

services:
  wefe-fusion-service:
    <<: *common
    image: wefe-fixture/wefe-fusion-service-stand-in:3.8.3
    container_name: wefe-fusion-service
    hostname: wefe-fusion-service
    command: ["wefe-fusion-service"]
    environment:
      - TZ=${TZ:-Asia/Shanghai}
      - JAVA_OPTS=${JAVA_OPTS:--Xms256m -Xmx1024m}
    ports:
      - "8082:8080"
    volumes:
      - ./config:/opt/service/config:ro
      - /data/logs/wefe-fusion-service:/data/logs/wefe-fusion-service
      - /etc/localtime:/etc/localtime:ro
    extra_hosts:
      - "mysql.service:127.0.0.1"
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O- http://127.0.0.1:8080/fusion-service/service/alive | grep -q spend"]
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
