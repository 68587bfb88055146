# The FISCO BCOS 2.9 console, from upstream's release. Untested: see docs/reference/tested.md.
#   docker build --platform linux/amd64 -t REGISTRY/fisco-console:2.9.2 .
FROM docker.io/library/eclipse-temurin:11-jre AS release
ARG VERSION=2.9.2
# console.tar.gz compiles Solidity 0.4. console-0.5.tar.gz and console-0.6.tar.gz compile the later versions.
ARG ASSET=console.tar.gz
# The checksum of the file that you have reviewed. If it is empty, the download is not verified.
ARG SHA256
ADD https://github.com/FISCO-BCOS/console/releases/download/v$VERSION/$ASSET /release.tar.gz
RUN set -e; \
    if [ -n "$SHA256" ]; then echo "$SHA256  /release.tar.gz" | sha256sum -c -; fi; \
    mkdir /release; \
    tar -xzf /release.tar.gz --no-same-owner -C /release; \
    mv /release/console* /console; \
    chmod +x /console/*.sh

FROM docker.io/library/eclipse-temurin:11-jre
COPY --from=release /console /console
WORKDIR /console
