# Quorum as an image: docs/container.md. BASE is a Debian with Node 26 or newer and a user named "node".
ARG BASE=docker.io/library/node:26-trixie-slim

# The embedded PostgreSQL, as `npm start` installs it. It only runs at the path where it was installed.
FROM ${BASE} AS postgres
RUN apt-get update && apt-get install --yes --no-install-recommends ca-certificates
COPY lib/programs /src
RUN QUORUM_PROGRAMS=/opt/programs node --eval "import('/src/install.mjs').then((it) => it.ensureProgram('postgresql'))" \
  && rm -rf /opt/programs/micromamba /opt/programs/*/include

FROM ${BASE} AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN node lib/cli/bootstrap.mjs pack && node lib/cli/container/install.ts /app

FROM ${BASE}
RUN install --directory --owner node --group node /data && ln -s /app/lib/cli/container/quorum.mjs /usr/local/bin/quorum \
  && ln -s /app/lib/cli/container/entrypoint.sh /usr/local/bin/entrypoint
COPY --from=postgres /opt/programs /opt/programs
COPY --from=build /app /app
COPY LICENSE /app/
COPY lib/cli/container/entrypoint.sh /app/lib/cli/container/
ENV NODE_ENV=production HOST=0.0.0.0 PORT=3000 QUORUM_DATA=/data QUORUM_PROGRAMS=/opt/programs
# As in lib/cli/bootstrap/allocator-settings.mjs, since a container has no supervisor that sets them.
ENV MALLOC_ARENA_MAX=2 MALLOC_MMAP_THRESHOLD_=131072 MALLOC_TRIM_THRESHOLD_=1048576
USER node
WORKDIR /data
EXPOSE 3000
HEALTHCHECK --interval=15s --timeout=10s --start-period=60s \
  CMD ["node", "--eval", "http.get('http://127.0.0.1:' + process.env.PORT + '/api/health', (it) => process.exit(it.statusCode === 200 ? 0 : 1))"]
ENTRYPOINT ["sh", "/usr/local/bin/entrypoint"]
CMD ["quorum", "start"]
