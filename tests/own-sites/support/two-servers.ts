import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type APIRequestContext, request as programs } from '@playwright/test'
import { startEmbeddedPostgres } from '#lib/db/embedded/start'
import { startNginx } from '#tests/own-sites/support/nginx'
import { startPgBouncer } from '#tests/support/database/pgbouncer'
import { startSmtp } from '#tests/support/mail/smtp'
import { freePort } from '#tests/support/network/ports'
import { OwnSite } from '#tests/support/sites/own-site'
import { makeSiteFolder, removeSiteFolder } from '#tests/support/sites/site-folder'

export const siteKey = 'a-key-of-the-test-that-is-long-enough'

/** The setup of docs/servers.md: nginx, two servers with data folders of their own, PgBouncer, and one database. */
export type TwoServers = {
  /** Not started yet. */
  servers: [OwnSite, OwnSite]
  /** Past PgBouncer. */
  databaseUrl: string
  /** What nginx and both servers have printed. */
  output(): string
  /** A browser's requests, with its own cookies. Relative addresses go to nginx. */
  client(cookie?: string): Promise<APIRequestContext>
}

/** Starts all but the servers, on an empty database. `stack` gets what has to be closed. */
export async function aroundTwoServers(
  stack: AsyncDisposableStack,
  found: { nginx: string; pgBouncer: string },
): Promise<TwoServers> {
  const stop = (running: { stop(): Promise<unknown> }) => running.stop() as Promise<void>
  const folder = stack.adopt(await makeSiteFolder('servers-'), removeSiteFolder)
  const database = stack.adopt(await startEmbeddedPostgres(folder, { durable: false }), stop)
  const pooler = stack.adopt(await startPgBouncer(found.pgBouncer, database.url), stop)
  const smtp = stack.adopt(await startSmtp(), (server) => server.close())
  const [http, https] = [await freePort(), await freePort()]
  const origin = `https://127.0.0.1:${https}`
  const settings = {
    SITE_URL: origin,
    NEXTAUTH_SECRET: siteKey,
    MAIL_URL: smtp.url,
    MAIL_FROM: 'hello@example.org',
    ORGANIZER_EMAIL: 'olga@example.org',
    TRUST_PROXY: '127.0.0.1',
    DATABASE_URL: pooler.url,
    DIRECT_URL: database.url,
  }
  const logFile = join(folder, 'servers.log')
  const log = stack.adopt(openSync(logFile, 'a'), closeSync)
  const aServer = async () => {
    const server = await OwnSite.prepare('server', () => settings, log)
    mkdirSync(server.folder, { recursive: true })
    stack.defer(() => rmSync(server.folder, { recursive: true, force: true }))
    return stack.adopt(server, stop)
  }
  const servers: TwoServers['servers'] = [await aServer(), await aServer()]
  stack.adopt(await startNginx(found.nginx, { http, https, sites: servers.map(({ port }) => port) }, log), stop)
  return {
    servers,
    databaseUrl: database.url,
    output: () => readFileSync(logFile, 'utf8'),
    client: async (cookie) => {
      const extraHTTPHeaders = { origin, ...(cookie && { cookie }) }
      return stack.use(await programs.newContext({ baseURL: origin, ignoreHTTPSErrors: true, extraHTTPHeaders }))
    },
  }
}
