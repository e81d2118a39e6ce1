# A server of a log in /goethe-data; docs/4-deploy/server.md tells how to run it.

FROM node:26-bookworm-slim AS build
WORKDIR /build
COPY . .
RUN node scripts/build/bundle.ts --no-dts \
  && rm -r node_modules \
  && CI=true npx --yes "$(node -p "require('./package.json').packageManager")" \
    install --frozen-lockfile --prod --ignore-scripts --filter goethe --config.node-linker=hoisted \
  # Native code for other platforms.
  && find node_modules -path '*/prebuilds/*' -type d ! -name "linux-$(node -p process.arch)" \
    -prune -exec rm -r {} +

FROM debian:bookworm-slim
# Process 1 ignores signals that it does not handle yet. Without an init process, a server that is
# told to stop while it starts would be killed at the deadline. Node.js needs libatomic.
RUN apt-get update && apt-get install --yes --no-install-recommends libatomic1 tini \
  && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/* \
  && groupadd --gid 1000 node && useradd --uid 1000 --gid node --create-home node \
  && ln -s /opt/goethe/bundle/goethe.mjs /usr/local/bin/goethe \
  && install -d -o node -g node /goethe-data
COPY --from=build /usr/local/bin/node /usr/local/bin/
COPY --from=build /usr/local/LICENSE /usr/local/share/doc/node/
COPY LICENSE package.json /opt/goethe/
COPY --from=build /build/node_modules /opt/goethe/node_modules
COPY --from=build /build/bundle/goethe.mjs /opt/goethe/bundle/
COPY --from=build /build/bundle/dist /opt/goethe/bundle/dist

# To be reached from outside of the container. Without TLS and authentication the server refuses that,
# unless GOETHE_INSECURE=true says that something else protects it.
ENV NODE_ENV=production GOETHE_GRPC_HOST=0.0.0.0 GOETHE_HTTP_HOST=0.0.0.0
WORKDIR /
VOLUME /goethe-data
# Kubernetes can tell a numeric user from root.
USER 1000:1000
EXPOSE 1337 1338
HEALTHCHECK --interval=30s --timeout=5s --start-period=30s \
  CMD ["node", "/opt/goethe/bundle/dist/health-check.js"]
ENTRYPOINT ["tini", "--", "goethe"]
CMD ["serve"]
