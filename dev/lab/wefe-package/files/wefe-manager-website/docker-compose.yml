# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
services:
  wefe-manager-website:
    image: wefe-fixture/nginx:1.22
    container_name: wefe-manager-website
    restart: always
    ports:
      - "85:80"
    volumes:
      - ./default.conf:/etc/nginx/conf.d/default.conf:ro
      - ./html:/opt/website:ro
    extra_hosts:
      - "host.service:127.0.0.1"
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1/health"]
      interval: 15s
      timeout: 5s
      retries: 5
    logging:
      driver: json-file
      options: { max-size: "50m", max-file: "3" }
    networks:
      wefe: {}

networks:
  wefe:
    external: true
    name: wefe
