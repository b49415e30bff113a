import { Parser } from 'htmlparser2'
import { isPrivateName } from '#lib/import/content/keep-private-files-unpublished'
import type { PlannedResource, ReaderContext } from '#lib/import/planned-item-types'
import { yieldIfBusy } from '#lib/import/yield-to-event-loop'
import { linkFromFields } from './link-from-record.ts'
import { resourceOf } from './link-to-resource.ts'

/** Matches the start of an HTML bookmarks file from a browser, a bookmark service, or Pocket. */
export const bookmarksStart =
  /^(?:<\?xml[^>]*>\s*)?<!DOCTYPE NETSCAPE-Bookmark|^<[\s\S]*<title>\s*(?:Pocket Export|Instapaper: Export)/i

const maxDepth = 20
const chunkSize = 64 * 1024

type TextBuffer = { text: string }
type Bookmark = {
  line: number
  attributes: Record<string, string>
  folders: string[]
  title: TextBuffer
  note: TextBuffer
}

/** Reads the links in a bookmarks file. The folders that contain a link become its tags. */
export async function readBookmarks(text: string, { file }: ReaderContext): Promise<PlannedResource[]> {
  const bookmarks: Bookmark[] = []
  const folders: string[] = []
  let heading: TextBuffer = { text: '' }
  /**
   * Parsed text is appended to `activeBuffer`. `noteBuffer` holds the last link's description, and becomes the active
   * buffer at a `<DD>`. Bookmark files leave most tags unclosed, so a text ends at the next tag.
   */
  let [activeBuffer, noteBuffer]: (TextBuffer | undefined)[] = []
  let [line, seen] = [1, 0]
  const parser = new Parser({
    onopentag(name, attributes) {
      if (name === 'dl') folders.push(heading.text.trim())
      if (/^(?:dl|dt|h3|li|hr)$/.test(name)) [activeBuffer, noteBuffer, heading] = [undefined, undefined, { text: '' }]
      if (name === 'h3' && !Object.keys(attributes).some((key) => key.endsWith('_folder'))) activeBuffer = heading
      if (name === 'dd') activeBuffer = noteBuffer
      if (name === 'br' && activeBuffer) activeBuffer.text += ' '
      if (name !== 'a' || !attributes.href || activeBuffer) return
      line += text.slice(seen, parser.startIndex).split('\n').length - 1
      seen = parser.startIndex
      ;[activeBuffer, noteBuffer] = [{ text: '' }, { text: '' }]
      bookmarks.push({ line, attributes, folders: folders.slice(0, maxDepth), title: activeBuffer, note: noteBuffer })
    },
    ontext(words) {
      if (activeBuffer) activeBuffer.text += words
    },
    onclosetag(name) {
      if (name === 'dl') folders.pop()
      if (/^(?:h3|dl)$/.test(name) || (name === 'a' && activeBuffer !== noteBuffer)) activeBuffer = undefined
    },
  })
  for (let at = 0; at < text.length; at += chunkSize) {
    parser.write(text.slice(at, at + chunkSize))
    await yieldIfBusy()
  }
  parser.end()
  const resources: PlannedResource[] = []
  for (const { line, attributes, folders, title, note } of bookmarks) {
    await yieldIfBusy()
    const link = linkFromFields(
      new Map(Object.entries({ ...attributes, title: title.text.trim(), note: note.text.trim() })),
    )
    const status = folders.some(isPrivateName) ? 'draft' : link.status
    resources.push(
      resourceOf({
        ...link,
        status,
        file,
        line,
        folder: folders.filter(Boolean).join(' / ') || undefined,
        tags: [...folders, ...link.tags],
      }),
    )
  }
  return resources
}
