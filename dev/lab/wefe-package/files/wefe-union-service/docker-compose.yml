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
  wefe-union-service:
    <<: *common
    image: wefe-fixture/wefe-union-service-stand-in:3.8.3
    container_name: wefe-union-service
    hostname: wefe-union-service
    command: ["wefe-union-service"]
    environment:
      - TZ=${TZ:-Asia/Shanghai}
      - JAVA_OPTS=${JAVA_OPTS:--Xms256m -Xmx1024m}
    ports:
      - "8086:8080"
    volumes:
      - ./config:/opt/service/config:ro
      - ./cert:/opt/service/cert:ro
      - /data/logs/wefe-union-service:/data/logs/wefe-union-service
      - /etc/localtime:/etc/localtime:ro
    extra_hosts:
      - "mongodb.service:127.0.0.1"
      - "fisco.service:127.0.0.1"
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O- http://127.0.0.1:8080/union-service/service/alive | grep -q spend"]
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
