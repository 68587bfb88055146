# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
services:
  mysql:
    image: wefe-fixture/mariadb:10.11
    container_name: mysql
    restart: always
    cap_add: [SYS_NICE]
    env_file:
      - ./mysql.env
    command: ["--max_allowed_packet=64M", "--default-time-zone=+08:00", "--max_connections=${MYSQL_MAX_CONNECTIONS:-500}"]
    ports:
      - "${MYSQL_PORT:-3306}:3306"
    volumes:
      - /data/mysql:/var/lib/mysql
      - ./init:/docker-entrypoint-initdb.d:ro
      - ./conf/wefe.cnf:/etc/mysql/conf.d/wefe.cnf:ro
      - /etc/localtime:/etc/localtime:ro
    ulimits:
      nofile: { soft: 8192, hard: 16384 }
    healthcheck:
      test: ["CMD-SHELL", "mysqladmin ping -h 127.0.0.1 -u wefe -pwefepass"]
      interval: 10s
      timeout: 5s
      retries: 12
      start_period: 60s
    logging:
      driver: json-file
      options: { max-size: "50m", max-file: "3" }
    networks: [wefe]

networks:
  wefe:
    external: true
    name: wefe
