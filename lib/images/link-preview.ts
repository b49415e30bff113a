import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ImageResponse } from 'next/og'
import pLimit from 'p-limit'
import type { ReactElement } from 'react'
import { clientHasEtag } from '#lib/http/feed-response'
import { lruCache } from '#lib/lru'
import { t } from '#lib/translation/t'
import { canDrawPictures } from './can-draw.ts'
import { loadSharp } from './load-sharp.ts'

/** The size that other sites expect of a link preview. */
export const pictureSize = { width: 1200, height: 630 }

/** The size at which LinkedIn shows a picture in a post. */
export const linkedInPostSize = { width: 1200, height: 627 }

type Font = { name: string; data: ArrayBuffer; weight: 400 | 700 }

// The fonts of link previews. The renderer can't read woff2. It also takes only one file per font name, so each subset
// of a font is registered under its own name.
// Not translated: names of fonts.
const fontFiles: [name: string, family: string, weight: 400 | 700, parts: string[]][] = [
  ['Heading', 'bricolage-grotesque', 700, ['latin', 'latin-ext', 'vietnamese']],
  ['Text', 'hanken-grotesk', 400, ['latin', 'latin-ext', 'vietnamese']],
]

let fonts: Promise<Font[]> | undefined

async function readFonts(): Promise<Font[]> {
  const all = fontFiles.flatMap(([name, family, weight, parts]) =>
    parts.map((part) => ({ name, family, weight, part })),
  )
  return Promise.all(
    all.map(async ({ name, family, weight, part }) => {
      const file = `${family}-${part}-${weight}-normal.woff`
      const bytes = await readFile(join(process.cwd(), 'node_modules', '@fontsource', family, 'files', file))
      return { name: `${name} ${part}`, weight, data: new Uint8Array(bytes).buffer }
    }),
  )
}

type Draw = () => ReactElement | Promise<ReactElement>

/** A cache of rendered pictures. Each takes about 120 KB. */
const pictureCache = lruCache<Promise<Blob> | null>(200)
/** How many requests may wait for the renderer. */
const maxQueued = 20
const oneAtATime = pLimit(1)

/** Queues a render, so that only one runs at a time. Returns null if the queue is full. */
function enqueueRender<T>(work: () => Promise<T>): Promise<T> | null {
  return oneAtATime.activeCount + oneAtATime.pendingCount < maxQueued ? oneAtATime(work) : null
}

/**
 * Draws with sharp, which works in another thread. Next's own renderer keeps every vote waiting for a second, so it only serves
 * where sharp can't run. sharp passes SVG to native code: `element` must have no picture that a user could have written.
 */
export async function renderPreviewPng(element: ReactElement, size = pictureSize): Promise<ArrayBuffer> {
  fonts ??= readFonts()
  const renderer = (await canDrawPictures()) ? 'sharp' : 'resvg'

  return new ImageResponse(element, { ...size, fonts: await fonts, renderer }).arrayBuffer()
}

/** The size limit of a preview picture. WhatsApp may leave out a larger one. */
const maxPreviewBytes = 300_000

/** Converts a large PNG, such as one with a photo, to JPEG. A small one stays PNG, which keeps text sharper. */
async function compressIfLarge(png: ArrayBuffer): Promise<Blob> {
  let file = new Blob([png], { type: 'image/png' })
  for (let quality = 85; file.size >= maxPreviewBytes && quality > 0; quality -= 20) {
    const jpeg = await (await loadSharp())(png).jpeg({ quality }).toBuffer()
    file = new Blob([Uint8Array.from(jpeg)], { type: 'image/jpeg' })
  }
  return file
}

/**
 * Responds with a PNG or JPEG. Caches keep it for five minutes and then revalidate it by ETag, because its content
 * changes. Responds with 503 when too many are requested at once, because each takes much CPU time.
 * @param facts - everything that the picture shows; the cache key and ETag are derived from it
 */
export async function respondWithPreview(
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
  if (clientHasEtag(request, headers.etag)) return new Response(null, { status: 304, headers })
  const render = async () => compressIfLarge(await renderPreviewPng(await draw(), size))
  const picture = await pictureCache(key, () => enqueueRender(render))
  return picture
    ? new Response(picture, { headers: { ...headers, 'content-type': picture.type } })
    : rendererBusyResponse()
}

function rendererBusyResponse(): Response {
  const headers = { 'cache-control': 'no-store', 'retry-after': '10' }
  return new Response(`${t('We’re drawing too many pictures right now. Try again in ten seconds.')}\n`, {
    status: 503,
    headers,
  })
}

export function pictureNotFound(): Response {
  return new Response(`${t('We can’t find that picture.')}\n`, {
    status: 404,
    headers: { 'cache-control': 'no-store' },
  })
}
