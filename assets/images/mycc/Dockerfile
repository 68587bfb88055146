# The sample chaincode, as a service.
#   docker build --platform linux/amd64 -t REGISTRY/mycc:1.0 .
ARG BUILDER=docker.io/library/golang:1.27
FROM $BUILDER AS build
ARG GOPROXY
WORKDIR /src
COPY go.mod go.sum main.go ./
RUN CGO_ENABLED=0 go build -trimpath -ldflags "-s -w" -o /chaincode .

FROM scratch
COPY --from=build /chaincode /chaincode
ENTRYPOINT ["/chaincode"]
