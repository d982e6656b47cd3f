# Build it from the root of the repository:
#   docker build -t kubeplan-controllers:dev -f plan/controllers/Dockerfile .
FROM golang:1.26 AS build
COPY . /src
WORKDIR /src/plan/controllers
RUN /src/.github/release-modules
RUN CGO_ENABLED=0 go build -modfile release.mod -o /kubeplan-controllers ./cmd/kubeplan-controllers

FROM gcr.io/distroless/static:nonroot
COPY --from=build /kubeplan-controllers /
ENTRYPOINT ["/kubeplan-controllers"]
