import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { platform } from 'node:process'

/**
 * Returns a free port of 127.0.0.1 for a server that starts later. On Linux it stays reserved until this process exits, even
 * while that server restarts: it is the local end of an open connection, so the system does not reuse it, but a server can
 * still listen on it.
 */
export async function freePort(): Promise<number> {
  const anchor = createServer((end) => end.on('error', () => undefined).unref())
  anchor.listen(0, '127.0.0.1')
  await once(anchor, 'listening')
  const { port } = anchor.address() as AddressInfo
  // With a local address, Node binds the socket first, which reserves its port.
  const holder = connect({ port, host: '127.0.0.1', localAddress: '127.0.0.1' })
  await once(holder, 'connect')
  const free = holder.localPort ?? 0
  holder.on('error', () => undefined).unref()
  anchor.close()
  if (platform !== 'linux') holder.destroy()
  return free
}
