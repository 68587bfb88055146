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
  wefe-flow:
    <<: *common
    image: wefe-fixture/wefe-flow-stand-in:3.8.3
    container_name: wefe-flow
    hostname: wefe-flow
    command: ["wefe-flow"]
    environment:
      - TZ=${TZ:-Asia/Shanghai}
      - JAVA_OPTS=${JAVA_OPTS:--Xms256m -Xmx1024m}
    shm_size: 512m
    env_file: ./variables.env
    ports:
      - "5000:5000"
    volumes:
      - ./config:/opt/service/config:ro
      - /data/logs/wefe-flow:/data/logs/wefe-flow
      - /etc/localtime:/etc/localtime:ro
    extra_hosts:
      - "mysql.service:127.0.0.1"
      - "clickhouse.service:127.0.0.1"
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O- http://127.0.0.1:5000/service/alive | grep -q spend"]
      interval: 15s
      timeout: 5s
      retries: 10
      start_period: 2m
    networks:
      - wefe

networks:
  wefe:
    external: true
    name: wefe
