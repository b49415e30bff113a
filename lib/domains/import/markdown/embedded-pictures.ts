import { createHash } from 'node:crypto'
import type { SourceFile } from '#domains/import/planned-item-types'
import { mapOutsideCode } from './to-standard-markdown.ts'

const dataUrl = /(?<=\]\(<?|\]: {0,9}<?|src=["']?)data:image\/(\w+)[\w+.;=-]{0,60};base64,([\w+/=%]+)/gi

/** Moves pictures in data URLs, as in Google Docs exports, to `files`, and replaces each URL with the file's name. */
export function extractEmbeddedPictures(text: string, files: Map<string, SourceFile>): string {
  if (!text.includes(';base64,')) return text
  return mapOutsideCode(text, (part) =>
    part.replace(dataUrl, (_, type: string, data: string) => {
      const bytes = Buffer.from(data.replace(/%(?:2B|2F|3D)/gi, decodeURIComponent), 'base64')
      const path = `picture-${createHash('sha256').update(bytes).digest('hex').slice(0, 12)}.${type.toLowerCase()}`
      files.set(path, { path, size: bytes.length, read: async () => bytes })
      return path
    }),
  )
}
