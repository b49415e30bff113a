import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { onTestFinished } from 'vitest'

/** What a name server says of a name: its IPv4 address, a failure, or nothing. `ipv4-only` ignores all other queries. */
export type NameAnswer = '127.0.0.1' | 'ipv4-only' | 'no-address' | 'unknown' | 'failing' | 'silent'

const responseCodes: Partial<Record<NameAnswer, number>> = { failing: 2, unknown: 3 }
const [typeA, typeNs] = [1, 2]

/** A DNS server (RFC 1035) on this machine, until the test ends. `answer` also decides on the top-level domain `org`. */
export async function aNameServer(
  answer: (name: string) => NameAnswer,
): Promise<{ servers: string[]; asked: string[] }> {
  const asked: string[] = []
  const socket = createSocket('udp4', (query, from) => {
    const labels: string[] = []
    let at = 12
    for (let size = query.readUInt8(at++); size > 0; at += size, size = query.readUInt8(at++))
      labels.push(query.toString('latin1', at, at + size))
    const [name, type] = [labels.join('.').toLowerCase(), query.readUInt16BE(at)]
    asked.push(name)
    const said = answer(name)
    if (said === 'silent' || (said === 'ipv4-only' && type !== typeA)) return
    const isKnown = said === '127.0.0.1' || said === 'ipv4-only'
    // The two bytes 0xc0 and 12 point to the name in the question.
    const data = isKnown ? { [typeA]: [127, 0, 0, 1], [typeNs]: [0xc0, 12] }[type] : undefined
    const record = data ? [0xc0, 12, 0, type, 0, 1, 0, 0, 0, 0, 0, data.length, ...data] : []
    const header = [0x81, 0x80 + (responseCodes[said] ?? 0), 0, 1, 0, data ? 1 : 0, 0, 0, 0, 0]
    const reply = Buffer.from([...query.subarray(0, 2), ...header, ...query.subarray(12, at + 4), ...record])
    socket.send(reply, from.port, from.address)
  }).bind(0, '127.0.0.1')
  await once(socket, 'listening')
  onTestFinished(() => void socket.close())
  return { servers: [`127.0.0.1:${socket.address().port}`], asked }
}
