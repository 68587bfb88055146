# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
services:
  mongo:
    image: wefe-fixture/mongo-stand-in:5.0.21
    container_name: mongo
    restart: always
    command: [mongo]
    ports:
      - "27017:27017"
    volumes:
      - /data/mongo:/data/db
    healthcheck:
      test: ["CMD-SHELL", "nc -w 1 127.0.0.1 27017 < /dev/null"]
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
