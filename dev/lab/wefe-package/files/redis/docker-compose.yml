# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
services:
  redis:
    image: wefe-fixture/redis:7.0
    container_name: redis
    restart: always
    command: redis-server /etc/redis/redis.conf
    ports:
      - target: 6379
        published: 6379
        protocol: tcp
    volumes:
      - type: bind
        source: ./redis.conf
        target: /etc/redis/redis.conf
        read_only: true
      - redis-data:/data
    sysctls:
      net.core.somaxconn: 1024
    healthcheck:
      test: redis-cli -a wefepass --no-auth-warning ping | grep PONG
      interval: 10s
      timeout: 5s
      retries: 6
    logging:
      driver: json-file
      options: { max-size: "50m", max-file: "3" }
    networks:
      - wefe

volumes:
  redis-data:
networks:
  wefe:
    external: true
    name: wefe
