# The `outbox` command. It runs the relay by default. Build it in the root of the repository:
#
#   docker build --file deploy/Dockerfile --tag outbox .

FROM rust:1.100-bookworm AS build
# Without Kafka, the build is faster: --build-arg FEATURES=postgres,nats
ARG FEATURES=nats,kafka-tls,rabbitmq,redis,postgres-wal,mysql,sqlite
ENV CARGO_PROFILE_RELEASE_DEBUG=false
WORKDIR /src
COPY . .
RUN cargo install --locked --path outbox-cli --features "$FEATURES" --root /out

FROM debian:bookworm-slim
# For TLS connections to brokers.
RUN apt-get update \
    && apt-get install --yes --no-install-recommends ca-certificates libssl3 \
    && rm -rf /var/lib/apt/lists/*
COPY --from=build /out/bin/outbox /usr/local/bin/outbox
# A number, so that Kubernetes can verify `runAsNonRoot`.
USER 65532:65532
ENV OUTBOX_RELAY_LISTEN=0.0.0.0:9464
ENV OUTBOX_RELAY_LOG_FORMAT=json
EXPOSE 9464
ENTRYPOINT ["outbox"]
CMD ["relay"]
