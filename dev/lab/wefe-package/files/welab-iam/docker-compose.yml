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
  welab-iam:
    <<: *common
    image: wefe-fixture/welab-iam-stand-in:3.8.3
    container_name: welab-iam
    hostname: welab-iam
    command: ["welab-iam"]
    environment:
      - TZ=${TZ:-Asia/Shanghai}
      - JAVA_OPTS=${JAVA_OPTS:--Xms256m -Xmx1024m}
    ports:
      - "8089:8080"
    volumes:
      - ./config:/opt/service/config:ro
      - /data/logs/welab-iam:/data/logs/welab-iam
      - /etc/localtime:/etc/localtime:ro
    extra_hosts:
      - "mysql.service:127.0.0.1"
      - "redis.service:127.0.0.1"
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O- http://127.0.0.1:8080/iam/service/alive | grep -q spend"]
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
