import { randomInt } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'

/** Returns the database's previous port if it is free and not in `refused`. Otherwise picks a new one and saves it. */
export async function choosePort(dataDir: string, refused: ReadonlySet<number>): Promise<number> {
  const file = join(dataDir, 'postgres-port')
  let port = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0
  const remembered = port
  while (!port || refused.has(port) || !(await isPortFree(port))) port = randomInt(20_000, 32_000)
  if (port !== remembered) await writeFile(file, String(port))
  return port
}

export function isPortFree(port: number, host = '127.0.0.1'): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer()
    server.once('error', () => resolve(false))
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)))
  })
}
