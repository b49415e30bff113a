import { type IncomingMessage, request } from 'node:http'
import type { EventStream } from '#components/board/live/event-stream-connection.ts'
import { noteFailure } from '#tests/faults/broken'

/** A Server-Sent Events stream with the interface of EventSource, which can stop reading for a while. */
export type OpenSource = EventStream & { deafen(ms: number): void }

type Heard = Parameters<EventStream['addEventListener']>[1]

/** Opens a stream. Any end of it is reported as an error, which is what the board's connection expects. */
export function openSource(port: number, path: string, cookie: string): OpenSource {
  const listeners = new Map<string, Heard>()
  let answer: IncomingMessage | null = null
  let timer: NodeJS.Timeout | undefined
  let over = false
  const tell = (name: string, event: Parameters<Heard>[0]) => {
    if (!over) listeners.get(name)?.(event)
  }
  const call = request({
    host: '127.0.0.1',
    port,
    path,
    headers: { cookie, accept: 'text/event-stream' },
    agent: false,
  })
  call.on('error', () => tell('error', {}))
  call.on('response', (response) => {
    answer = response
    if (response.statusCode !== 200) {
      noteFailure(path, response.statusCode ?? 0)
      response.resume()
      tell('error', {})
      return
    }
    let rest = ''
    response.setEncoding('utf8')
    response.on('data', (part: string) => {
      const frames = (rest + part).split('\n\n')
      rest = frames.pop() ?? ''
      for (const frame of frames) hear(frame, tell)
    })
    response.on('close', () => tell('error', {}))
    response.on('error', () => undefined)
  })
  call.end()
  return {
    addEventListener: (name, heard) => void listeners.set(name, heard),
    deafen: (ms) => {
      clearTimeout(timer)
      answer?.pause()
      timer = setTimeout(() => answer?.resume(), ms)
    },
    close: () => {
      over = true
      clearTimeout(timer)
      call.destroy()
    },
  }
}

function hear(frame: string, tell: (name: string, event: Parameters<Heard>[0]) => void): void {
  const fields = new Map(frame.split('\n').map((line) => line.split(/: (.*)/s).slice(0, 2) as [string, string]))
  const id = fields.get('id')
  tell(fields.get('event') ?? '', { data: fields.get('data'), ...(id !== undefined && { lastEventId: id }) })
}
