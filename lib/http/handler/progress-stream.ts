import { problemResponse } from '#lib/http/response/problem-response'
import type { Result } from '#lib/result'
import { unexpectedErrorResponse } from './handle-json-route.ts'

/**
 * Streams one JSON value per line: any number of `{"progress"}`, then `{"result"}` or `{"problem"}`. A failure before
 * the first progress line gets a normal error response with its status. The work continues if the client disconnects.
 */
export function streamProgressResponse(
  work: (report: (progress: object) => void) => Promise<Result<unknown>>,
): Promise<Response> {
  const { readable, writable } = new TextEncoderStream()
  const writer = writable.getWriter()
  // These headers keep compression and nginx from buffering the lines.
  const headers = {
    'content-type': 'application/x-ndjson',
    'cache-control': 'no-store, no-transform',
    'x-accel-buffering': 'no',
  }
  const stream = new Response(readable, { headers })
  const clientLeft = () => {}
  return new Promise((answer) => {
    const send = (line: object) => {
      answer(stream)
      writer.write(`${JSON.stringify(line)}\n`).catch(clientLeft)
    }
    const refuse = async (refusal: Response) => {
      answer(refusal.clone())
      send({ problem: await refusal.json() })
    }
    work((progress) => send({ progress }))
      .then((done) => (done.ok ? send({ result: done.value }) : refuse(problemResponse(done.failure))))
      .catch((error) => refuse(unexpectedErrorResponse(error)))
      .then(() => writer.close())
      .catch(clientLeft)
  })
}
