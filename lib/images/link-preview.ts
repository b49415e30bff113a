import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ImageResponse } from 'next/og'
import type { ReactElement } from 'react'
import { isKnown } from '../http/feed.ts'

/** The size that other sites expect of a link preview. */
export const pictureSize = { width: 1200, height: 630 }

/** The size that LinkedIn shows of a picture in a post. */
export const postSize = { width: 1200, height: 627 }

type Face = { name: string; data: ArrayBuffer; weight: 400 | 700 }

// The renderer reads woff, not woff2, and one file per font name: "Heading latin-ext" is a name of its own.
const files: [name: string, family: string, weight: 400 | 700, parts: string[]][] = [
  ['Heading', 'bricolage-grotesque', 700, ['latin', 'latin-ext', 'vietnamese']],
  ['Text', 'hanken-grotesk', 400, ['latin', 'latin-ext', 'vietnamese']],
]

let faces: Promise<Face[]> | undefined

async function readFaces(): Promise<Face[]> {
  const all = files.flatMap(([name, family, weight, parts]) => parts.map((part) => ({ name, family, weight, part })))
  return Promise.all(
    all.map(async ({ name, family, weight, part }) => {
      const file = `${family}-${part}-${weight}-normal.woff`
      const bytes = await readFile(join(process.cwd(), 'node_modules', '@fontsource', family, 'files', file))
      return { name: `${name} ${part}`, weight, data: new Uint8Array(bytes).buffer }
    }),
  )
}

type Draw = () => ReactElement | Promise<ReactElement>

/** Rendered pictures, least recently used first. Each takes about 120 KB. */
const drawn = new Map<string, Promise<ArrayBuffer>>()
const kept = 200
/** How many requests may wait for the renderer. */
const mostWaiting = 20
let waiting = 0
let last: Promise<unknown> = Promise.resolve()

/** Renders one picture at a time, and each only once, however many requests want it. Null if the queue is full. */
function drawOnce(key: string, draw: Draw, size: typeof pictureSize): Promise<ArrayBuffer> | null {
  const picture = drawn.get(key) ?? inTurn(async () => drawPicture(await draw(), size))
  if (!picture) return null
  drawn.delete(key)
  drawn.set(key, picture)
  picture.catch(() => drawn.delete(key))
  if (drawn.size > kept) drawn.delete(drawn.keys().next().value ?? '')
  return picture
}

function inTurn<T>(work: () => Promise<T>): Promise<T> | null {
  if (waiting >= mostWaiting) return null
  waiting += 1
  const turn = last.then(work).finally(() => {
    waiting -= 1
  })
  last = turn.catch(() => undefined)
  return turn
}

/** Renders a picture as PNG with the site's fonts. */
export async function drawPicture(element: ReactElement, size = pictureSize): Promise<ArrayBuffer> {
  faces ??= readFaces()
  return new ImageResponse(element, { ...size, fonts: await faces }).arrayBuffer()
}

/**
 * Answers with a picture of these facts. Caches keep it for five minutes and then revalidate it by ETag, because its
 * content changes. When too many are requested at once, it answers 503, because rendering blocks the event loop.
 * @param facts - everything that the picture shows
 */
export async function answerWithPicture(
  request: Request,
  facts: object,
  draw: Draw,
  size = pictureSize,
): Promise<Response> {
  const key = createHash('sha256')
    .update(JSON.stringify(size === pictureSize ? facts : { ...facts, size }))
    .digest('base64url')
    .slice(0, 22)
  const headers = { etag: `"${key}"`, 'cache-control': 'public, max-age=300' }
  if (isKnown(request, headers.etag)) return new Response(null, { status: 304, headers })
  const picture = drawOnce(key, draw, size)
  return picture ? new Response(await picture, { headers: { ...headers, 'content-type': 'image/png' } }) : busy()
}

function busy(): Response {
  const headers = { 'cache-control': 'no-store', 'retry-after': '10' }
  return new Response('We’re drawing too many pictures right now. Try again in ten seconds.\n', {
    status: 503,
    headers,
  })
}

/** The answer if there is no picture, or none that is public. */
export function noPicture(): Response {
  return new Response('We can’t find that picture.\n', { status: 404, headers: { 'cache-control': 'no-store' } })
}
