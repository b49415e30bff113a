import { type Document, nameOf, parseDocument, sectionsIn } from '../markdown/document.ts'
import type { Item, Reading } from '../model.ts'
import type { TextKind } from '../view.ts'
import { partNamed, readCommunity } from './community.ts'
import { isLinkList, readLinkList } from './link-list.ts'
import { dateOfFile, isDated, meetingWords, readMeeting, readMeetings } from './meeting.ts'
import { readPage } from './page.ts'
import { isTopicPage, readTopicPage } from './topic-page.ts'

const meetingFolder = /(?:^|[/_ -])(?:meet-?ups?|meetings?|minutes|events|sessions)(?:[_ -]\w+)?\//i

/** 0, 1, or 2 for several. */
const datedSections = ({ root }: Document) =>
  sectionsIn(root).values().take(500).filter(isDated).take(2).toArray().length

/** What a text most likely is. */
function guessKind(document: Document): TextKind {
  const { data, root, reading } = document
  const { file } = reading
  const values = (...names: string[]) => names.flatMap((name) => data.get(name)?.values ?? [])
  const inMeetingFolder = meetingFolder.test(`${reading.root}/${file}`) && !/_posts\//.test(file)
  if (reading.inVault) return 'page'
  if (values('type', 'layout', 'category', 'categories').some((word) => /^(?:event|meetup|meeting)s?$/i.test(word)))
    return 'notes'
  if (isTopicPage(document)) return 'topic'
  const hasDate = dateOfFile(document) !== null
  const isMeeting = meetingWords.test(values('title').join()) || values('attendees', 'participants', 'venue').length > 0
  if (hasDate && data.has('title')) return isMeeting || (inMeetingFolder && file.includes('/')) ? 'notes' : 'page'
  const parts = new Set(sectionsIn(root).map(({ title }) => partNamed(title)))
  const ownParts = (['about', 'format', 'credits', 'call', 'frequency', 'events'] as const).filter((part) =>
    parts.has(part),
  )
  const isHome = /^(?:readme|_?index)\.\w+$/i.test(file)
  if (ownParts.length >= (isHome ? 1 : 3) && !/^awesome\b/i.test(root.children[0]?.title ?? '')) return 'community'
  if (hasDate || datedSections(document) >= 2) return 'notes'
  if (isLinkList(document)) return 'links'
  if (isHome || ownParts.length >= 2 || /^(?!resources$)./.test(partNamed(nameOf(file)) ?? '')) return 'community'
  return inMeetingFolder && file.includes('/') ? 'notes' : 'page'
}

/** Notes without a date can't be an event. A page keeps their text. */
async function readNotes(document: Document): Promise<Item[]> {
  if (datedSections(document) >= 2 && !document.data.has('date')) return readMeetings(document)
  const event = readMeeting(document)
  if (event) return [event]
  if (datedSections(document) === 1) return readMeetings(document)
  document.reading.warn(
    null,
    'We found no date for these notes, so they become a page. Add a line such as “Date: 2024-03-02”.',
  )
  return readPage(document)
}

const readers: Record<TextKind, (document: Document) => Item[] | Promise<Item[]>> = {
  community: readCommunity,
  notes: readNotes,
  links: readLinkList,
  page: readPage,
  topic: readTopicPage,
}

/** Reads Markdown or plain text as the kind that was chosen, or else as what it seems to be. */
export async function readMarkdown(
  text: string,
  reading: Reading,
  chosen?: TextKind,
): Promise<{ as: TextKind; items: Item[] }> {
  const document = await parseDocument(text, reading, partNamed)
  const as = chosen ?? guessKind(document)
  return { as, items: await readers[as](document) }
}
