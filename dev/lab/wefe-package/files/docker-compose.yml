# Fixture of the lab, shaped like the vendor's package and not taken from it.
version: "3.8"
networks:
  wefe:
    name: wefe
    driver: bridge
    ipam:
      driver: default
      config:
        - subnet: 172.30.0.0/16
