import pLimit from 'p-limit'
import type pg from 'pg'
import { listenerName, newClient } from '#lib/db/connection'
import { env } from '#lib/env'
import { log } from '#lib/log'
import { singleton } from '#lib/singleton'

const pingTimeoutMs = 1_000

type Subscriber = { onNotification: (payload: string) => void; onGap: () => void }

/** This process's only LISTEN connection. It reconnects, and tells subscribers they may have missed notifications. */
class Listener {
  readonly #subscribers = new Map<string, Set<Subscriber>>()
  #client: pg.Client | null = null
  /** The same connection as `#client` once it has run LISTEN for all channels; null until then. */
  #listening: pg.Client | null = null
  #enqueue = pLimit(1)
  /** The result of the empty query that `caughtUp` has queued but not sent yet. */
  #nextPing: Promise<boolean> | null = null
  #stopped = false
  #retry: NodeJS.Timeout | null = null

  add(channel: string, subscriber: Subscriber): () => void {
    const subscribers = this.#subscribers.get(channel) ?? new Set()
    const isNew = subscribers.size === 0
    this.#subscribers.set(channel, subscribers.add(subscriber))
    const client = this.#listening
    if (!this.#client && !this.#retry) this.#connect()
    else if (isNew && client)
      this.#enqueue(() => client.query(`LISTEN ${channel}`)).then(subscriber.onGap, () => this.#lost(client))
    return () => subscribers.delete(subscriber)
  }

  /**
   * Whether subscribers have received the notifications of all earlier commits. It runs an empty query, because
   * PostgreSQL delivers pending notifications before it answers. Calls made while that query is queued share it.
   */
  async caughtUp(): Promise<boolean> {
    const client = this.#listening
    if (!client) return false
    this.#nextPing ??= new Promise((resolve) => {
      const late = setTimeout(resolve, pingTimeoutMs, false)
      const ping = () => {
        if (client === this.#listening) this.#nextPing = null
        return client.query('')
      }
      this.#enqueue(ping)
        .then(
          () => resolve(client === this.#listening),
          () => resolve(false),
        )
        .finally(() => clearTimeout(late))
    })
    return this.#nextPing
  }

  async stop(): Promise<void> {
    this.#stopped = true
    if (this.#retry) clearTimeout(this.#retry)
    const client = this.#client
    this.#client = null
    this.#listening = null
    await client?.end().catch(() => undefined)
  }

  #connect(): void {
    const client = newClient(env().directUrl, listenerName)
    this.#client = client
    client.on('notification', ({ channel, payload }) => {
      for (const subscriber of this.#subscribers.get(channel) ?? []) subscriber.onNotification(payload ?? '')
    })
    client.on('error', () => this.#lost(client))
    client.on('end', () => this.#lost(client))
    this.#open(client).catch((error: unknown) => {
      // `stop` ends the connection, which fails a query that is still running.
      if (this.#stopped) return

      log().warn({ err: error }, 'LISTEN failed; retrying')
      this.#lost(client)
    })
  }

  async #open(client: pg.Client): Promise<void> {
    await client.connect()
    for (const channel of this.#subscribers.keys()) await client.query(`LISTEN ${channel}`)
    if (client !== this.#client) return
    this.#listening = client
    this.#enqueue = pLimit(1)
    this.#nextPing = null
    // Calls `onGap` after the first connection too, because notifications between `add` and now were missed.
    for (const subscribers of this.#subscribers.values()) for (const subscriber of subscribers) subscriber.onGap()
  }

  #lost(client: pg.Client): void {
    if (this.#stopped || client !== this.#client) return
    this.#client = null
    this.#listening = null
    client.end().catch(() => undefined)
    this.#retry ??= setTimeout(
      () => {
        this.#retry = null
        this.#connect()
      },
      250 + Math.random() * 500,
    )
  }
}

const processListener = singleton<Listener>('postgres-listener')

export function listener(): Listener {
  processListener.value ??= new Listener()
  return processListener.value
}
