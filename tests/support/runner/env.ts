import { type Env, setEnv } from '#lib/env'

/** Sets the environment for tests without a database: local mode, with a key of its own. */
export function useEnv(change: Partial<Env> = {}): Env {
  const env: Env = {
    mode: 'local',
    siteUrl: 'http://127.0.0.1:3000',
    earlierDomains: [],
    host: '127.0.0.1',
    port: 3000,
    databaseUrl: '',
    directUrl: '',
    secret: 'a-site-key-for-tests-that-is-long',
    instance: 'test0000',
    mailUrl: null,
    mailBroadcastUrl: null,
    mailFrom: 'Coffee Chat <hello@example.org>',
    mailRate: 0,
    mailInboundSecret: null,
    metricsToken: null,
    organizerEmail: null,
    trustProxy: [],
    webhookHosts: [],
    worker: 'inside',
    databaseConnections: 25,
    backupCopy: null,
    backupBucket: null,
    backupReminder: true,
    backups: 'daily',
    data: null,
    signInProviders: [],
    ...change,
  }
  setEnv(env)
  return env
}
