# A FISCO BCOS 2.9 or 3.x Air node, from upstream's released binary. Use it for a version or architecture that has no
# published image. Untested: see docs/reference/tested.md.
#   docker build --platform linux/arm64 --build-arg VERSION=3.7.3 --build-arg ASSET=fisco-bcos-linux-aarch64.tar.gz \
#     -t REGISTRY/fiscobcos:v3.7.3 .
FROM docker.io/library/ubuntu:22.04 AS release
ARG VERSION=3.7.3
# 3.x: fisco-bcos-linux-x86_64.tar.gz or fisco-bcos-linux-aarch64.tar.gz. 2.9: fisco-bcos.tar.gz or fisco-bcos-aarch64.tar.gz.
ARG ASSET=fisco-bcos-linux-x86_64.tar.gz
# The checksum of the file that you have reviewed. If it is empty, the download is not verified.
ARG SHA256
ADD https://github.com/FISCO-BCOS/FISCO-BCOS/releases/download/v$VERSION/$ASSET /release.tar.gz
RUN set -e; \
    if [ -n "$SHA256" ]; then echo "$SHA256  /release.tar.gz" | sha256sum -c -; fi; \
    tar -xzf /release.tar.gz --no-same-owner -C /usr/local/bin fisco-bcos; \
    /usr/local/bin/fisco-bcos --version

FROM docker.io/library/ubuntu:22.04
COPY --from=release /usr/local/bin/fisco-bcos /usr/local/bin/fisco-bcos
ENTRYPOINT ["/usr/local/bin/fisco-bcos"]
