import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'

/** A proxy in front of a database on this machine. */
export type DatabaseRelay = {
  url: string
  /** Accepts connections and bytes as before, but drops the bytes, until `mend`. */
  swallow(): void
  mend(): void
  close(): Promise<void>
}

export async function startDatabaseRelay(databaseUrl: string): Promise<DatabaseRelay> {
  const url = new URL(databaseUrl)
  const databasePort = Number(url.port)
  const sockets = new Set<Socket>()
  let swallows = false

  function forward(from: Socket, to: Socket): void {
    sockets.add(from)
    from.on('data', (bytes) => swallows || to.write(bytes))
    from.on('error', () => undefined)
    from.on('close', () => to.destroy())
  }

  const server = createServer({ noDelay: true }, (site) => {
    const database = connect({ port: databasePort, host: '127.0.0.1', noDelay: true })
    forward(site, database)
    forward(database, site)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  url.port = String((server.address() as AddressInfo).port)

  return {
    url: url.href,
    swallow(): void {
      swallows = true
    },
    mend(): void {
      swallows = false
    },
    async close(): Promise<void> {
      for (const socket of sockets) socket.destroy()
      await once(server.close(), 'close')
    },
  }
}
