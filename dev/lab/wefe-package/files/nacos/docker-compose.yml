# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
services:
  nacos:
    image: wefe-fixture/nacos-stand-in:2.2
    container_name: nacos
    restart: always
    command: [nacos]
    environment:
      MODE: standalone
      JVM_XMS: ${NACOS_JVM_XMS:-512m}
    ports:
      - "8848:8848"
      - "9848:9848"
    volumes:
      - /data/nacos:/home/nacos/data
    healthcheck:
      test: ["CMD-SHELL", "wget -q -O- http://127.0.0.1:8848/nacos/v1/console/health/readiness"]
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
