# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
services:
  clickhouse:
    image: wefe-fixture/clickhouse-stand-in:22.8
    container_name: clickhouse
    restart: always
    command: [clickhouse]
    ulimits:
      nofile:
        soft: 8192
        hard: 16384
    ports:
      - "8123:8123"
      - "9000:9000"
    volumes:
      - /data/clickhouse:/bitnami/clickhouse
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O- http://127.0.0.1:8123/ping | grep -q Ok"]
      interval: 10s
      timeout: 5s
      retries: 6
    logging:
      driver: json-file
      options: { max-size: "50m", max-file: "3" }
    networks: [wefe]

networks:
  wefe:
    external: true
    name: wefe
