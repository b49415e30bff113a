import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { home } from '#lib/cli/command/data-folder'
import { Refusal } from '#lib/cli/command/refusal'
import { readIfExists } from '#lib/cli/setup/files'

/** A server as someone typed it (`text`), and its parts. `host` may be an alias from the settings of ssh. */
export type Address = { text: string; user?: string; host: string; port?: string }

const rememberedFile = join(home, '.data', 'server')

/** Has no dash at the start, and nothing that a shell would read: ssh puts the host into a ProxyCommand unquoted. */
const addressPattern =
  /^(?:(?<user>\w[\w.@-]*)@)?(?:(?<name>\w[\w.-]*)|\[(?<ipv6>[\da-f:.]+)\])(?::(?<port>\d{1,5}))?$/i

export function parseAddress(text: string): Address {
  const { user, name, ipv6, port } = addressPattern.exec(text)?.groups ?? {}
  const host = name ?? ipv6
  if (!host)
    throw new Refusal(
      `${JSON.stringify(text)} isn’t a server. Write it as root@meet.example.org, or root@meet.example.org:2222.`,
    )

  return { text, host, ...(user && { user }), ...(port && { port }) }
}

/** The server that is named, or else the one of the last deploy. */
export function chooseServer([named, second]: string[]): Address {
  const text = named ?? readIfExists(rememberedFile).trim()
  if (!text || second !== undefined)
    throw new Refusal('Name one server, and put -- before it and any options: npm run deploy -- root@meet.example.org')

  return parseAddress(text)
}

export function rememberServer({ text }: Address): void {
  writeFileSync(rememberedFile, `${text}\n`)
}

/** For a deploy that may yet fail: a server that has worked stays until another one has. */
export function rememberServerIfNone(address: Address): void {
  if (!readIfExists(rememberedFile)) rememberServer(address)
}
