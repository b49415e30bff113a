import type { ExportFile } from './view-export-files.ts'

/** What a web page of a site for members only has in its head. */
export const membersOnlyTag = '<meta name="access" content="members">'

// Not translated: fields of file formats.
const marks = [
  { extension: '.md', start: /^---\n/, mark: 'access: members\n' },
  { extension: '.html', start: /<meta charset="utf-8">/, mark: membersOnlyTag },
  { extension: '.ics', start: /^BEGIN:VEVENT\r\n/gm, mark: 'CLASS:PRIVATE\r\n' },
]

/** Makes a page or calendar say that it isn't public, so that an import of the file alone gives only drafts. */
export function markAsMembersOnly(file: ExportFile): ExportFile {
  const { path, content } = file
  const found = marks.find(({ extension }) => path.endsWith(extension))
  if (!found || content instanceof Uint8Array) return file

  const withMark = (text: string) => text.replace(found.start, `$&${found.mark}`)
  return { path, content: typeof content === 'string' ? withMark(content) : mapChunks(content, withMark) }
}

async function* mapChunks(chunks: AsyncIterable<string>, change: (text: string) => string): AsyncGenerator<string> {
  for await (const chunk of chunks) yield change(chunk)
}
