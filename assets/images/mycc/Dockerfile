# The sample chaincode, as a service. Untested: see docs/reference/tested.md.
#   docker build --platform linux/amd64 -t REGISTRY/mycc:1.0 .
FROM --platform=$BUILDPLATFORM docker.io/library/golang:1.27 AS build
ARG GOPROXY
ARG TARGETARCH
WORKDIR /src
COPY go.mod go.sum main.go ./
RUN CGO_ENABLED=0 GOARCH=$TARGETARCH go build -trimpath -ldflags "-s -w" -o /chaincode .

FROM scratch
COPY --from=build /chaincode /chaincode
ENTRYPOINT ["/chaincode"]
