import { setImmediate as turn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { createStreamSink, highWaterMark } from '#domains/board/live/response-stream-sink'
import type { StreamConnection } from '#lib/http/direct-socket-stream'

const bytes = (text: string) => new TextEncoder().encode(text)

/** A stream whose frames are read one by one and written to a connection, as a server does. */
function aStream() {
  const written: string[] = []
  let waiting = 0
  const connection: StreamConnection = {
    isOpen: () => written.length > 0,
    write: (chunk) => void written.push(`direct ${new TextDecoder().decode(chunk)}`),
    backlog: () => waiting,
    destroy: () => undefined,
  }
  let sink: ReturnType<typeof createStreamSink> | null = null
  const stream = new ReadableStream<Uint8Array>(
    {
      start: (controller) => {
        sink = createStreamSink(controller, connection, () => undefined)
      },
    },
    { highWaterMark, size: (chunk) => chunk.byteLength },
  )
  if (!sink) throw new Error('The stream did not start.')
  const reader = stream.getReader()
  const take = async () => written.push(`stream ${new TextDecoder().decode((await reader.read()).value)}`)
  return { sink: sink as ReturnType<typeof createStreamSink>, written, take, hold: (size: number) => (waiting = size) }
}

const turns = async () => {
  for (let count = 0; count < 4; count++) await turn()
}

it('writes directly to the connection once everything before has been sent', async () => {
  const { sink, written, take } = aStream()
  sink.write(bytes('one'))
  await take()
  await turns()
  sink.write(bytes('two'))
  expect(written).toEqual(['stream one', 'direct two'])
})

it('never overtakes frames that wait in the stream or on the connection', async () => {
  const { sink, written, take, hold } = aStream()
  sink.write(bytes('one'))
  await take()
  hold(10)
  sink.write(bytes('two'))
  await take()
  await turns()
  sink.write(bytes('three'))
  hold(0)
  await turns()
  sink.write(bytes('four'))
  await take()
  await take()
  expect(written).toEqual(['stream one', 'stream two', 'stream three', 'stream four'])
})
