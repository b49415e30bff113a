import { choseToBeNamed, isClosed, type Meeting, meetingOf } from '#tests/season/meetings'
import { eventPage, type Reading } from '#tests/season/readings'
import { type Standing, standingOf } from '#tests/season/standing'
import { participantsOf, type User } from '#tests/season/users'
import type { Word, WordKind } from '#tests/season/words'
import { isOver, rsvpOf, type StoredEvent, type World } from '#tests/season/world'

// Who may see what, written from the page /privacy and the manual. It must not use the site's own policy, which it checks.
// A word may reach a reader only if a row allows it.

/** One word, one reader, and one event through which it could reach them. `owner` typed the word, or has this name. */
type Case = {
  word: Word
  owner: User
  reader: User
  /** What the reader is at the event. */
  is: Standing
  event: StoredEvent
  meeting: Meeting
  /** A moderator has hidden the word on the event's board. */
  hidden: boolean
  source: string
  /** The owner chose “Show my name”. */
  named: boolean
}

/** `lasts`: also after the word was taken back, or its owner's account was deleted. */
type Row = { kinds: WordKind[]; lasts?: true; allows: (one: Case) => boolean }

const boardTexts: WordKind[] = ['topic', 'note', 'takeaway']

const table: Record<string, Row> = {
  'People see what is their own': {
    kinds: ['name', 'address', 'comment', ...boardTexts],
    allows: ({ owner, reader }) => owner === reader,
  },
  'A browser sees what it wrote': { kinds: boardTexts, allows: ({ word, reader }) => word.typedIn === reader },
  'A link shows whose it is': {
    kinds: ['name', 'address'],
    allows: ({ owner, reader }) => reader.link?.owner === owner,
  },
  'An RSVP’s link shows its topics that wait for approval, unless the Chatham House Rule applies': {
    kinds: ['topic'],
    allows: ({ word, owner, reader, meeting }) =>
      word.held === true && reader.link?.owner === owner && !meeting.chathamHouse,
  },
  'Organizers read comments': { kinds: ['comment'], allows: ({ is }) => is.organizer },
  'Anyone sees the topics on a board': {
    kinds: ['topic'],
    allows: ({ word, hidden }) => !word.held && !hidden,
  },
  'Moderators see topics that wait for approval, unless the Chatham House Rule applies': {
    kinds: ['topic'],
    allows: ({ word, is, meeting }) => word.held === true && is.appointed && !meeting.chathamHouse,
  },
  'A board’s notes are public, or only for those who take part and are of the room or have a role': {
    kinds: ['note', 'takeaway'],
    allows: ({ is, reader, event, meeting, hidden }) => {
      const hasRole = event.helpers.includes((reader.link?.owner ?? reader).account?.id ?? '')
      return !hidden && (!meeting.notesHidden || (is.tookPart && (is.ofTheRoom || hasRole)) || is.editor)
    },
  },
  'Moderators read all of the board, also what is hidden': {
    kinds: boardTexts,
    allows: ({ word, is }) => is.moderator && !word.held,
  },
  'Anyone sees published notes': {
    kinds: ['name', 'notes', ...boardTexts],
    lasts: true,
    allows: ({ word, meeting }) => meeting.published.has(word.text),
  },
  'The thank-you to the room and the email to added subscribers quote shared notes': {
    kinds: ['name', 'notes', ...boardTexts],
    lasts: true,
    allows: ({ word, is, meeting, source }) =>
      meeting.shared.has(word.text) &&
      (source === 'the email notes-to-subscriber' || (source === 'the email event-thanks' && is.ofTheRoom)),
  },
  'Editors see the notes that someone has saved': {
    kinds: ['name', 'notes', ...boardTexts],
    lasts: true,
    allows: ({ word, is, meeting }) => is.editor && meeting.saved.has(word.text),
  },
  'Editors see who saved a version': {
    kinds: ['name'],
    allows: ({ owner, is, meeting }) => is.editor && meeting.editors.has(owner.name),
  },
  'People on the same board see a name; on a private board that is closed or over, only if they took part': {
    kinds: ['name'],
    allows: (one) => {
      const { is, event, meeting } = one
      const namesArePrivate = (meeting.chathamHouse || meeting.notesHidden) && (isClosed(event) || isOver(event))
      return isListed(one) && !one.hidden && (is.tookPart || is.editor || (is.onBoard && !namesArePrivate))
    },
  },
  'Anyone sees on an event’s page the names of those who chose that': {
    kinds: ['name'],
    allows: ({ source, named }) => source === eventPage && named,
  },
  'Moderators see the names on their board, also hidden ones': {
    kinds: ['name'],
    allows: (one) => one.is.moderator && isListed(one),
  },
  'Hosts see the names of guests and helpers, but of a walk-in only the name that was typed': {
    kinds: ['name'],
    allows: ({ word, owner, is, event }) => {
      const { id = '' } = owner.account ?? {}
      const doorName = rsvpOf(event, { id })?.doorName
      return is.host && (doorName === null || doorName === word.text || event.helpers.includes(id))
    },
  },
  'Hosts see the names that were typed at the door': { kinds: ['walk-in'], allows: ({ is }) => is.host },
  'Organizers see every name and address': { kinds: ['name', 'address'], allows: ({ is }) => is.organizer },
  'An invitation shows whose it is, also if they forward it': {
    kinds: ['name', 'address'],
    allows: ({ owner, reader }) => reader.forwarded?.from === owner.name,
  },
}

/** Under the Chatham House Rule, a name that is on the board only because of a topic would tell who proposed it. */
const isListed = ({ owner, meeting }: Case) => (meeting.chathamHouse ? meeting.opened : meeting.onBoard).has(owner.name)

/** Whether a row of the table lets this word be in this reading. */
export function maySee(world: World, { user: reader, about, source }: Reading, word: Word): boolean {
  const owner = world.users.find(({ name }) => name === word.by)
  if (!owner) throw new Error(`No one typed ${word.text}.`)
  const rows = Object.values(table).filter(({ kinds, lasts }) => kinds.includes(word.kind) && (lasts || !word.removed))
  // Published notes are quoted on the pages of other events.
  const events = world.events.filter((event) =>
    word.eventId
      ? event.id === word.eventId
      : about.includes(event) || meetingOf(world, event).published.has(word.text),
  )
  return events.some((event) => {
    const hidden =
      word.kind === 'name' ? participantsOf(event, owner).some((one) => one.hidden) : isHidden(event, word.text)
    const one = {
      word,
      owner,
      reader,
      event,
      hidden,
      source,
      named: world.people.some((person) => person === owner.account && choseToBeNamed(meetingOf(world, event), person)),
      is: standingOf(world, event, reader),
      meeting: meetingOf(world, event),
    }
    return rows.some(({ allows }) => allows(one))
  })
}

/** Whether a moderator has hidden this text on the event's board. */
export const isHidden = (event: StoredEvent, text: string | undefined): boolean =>
  event.board?.texts.some((one) => one.text === text && one.hidden) ?? false

/** Whether this is a text on a board whose author the other participants can't tell. */
export function isUnattributed(world: World, word: Word): boolean {
  const event = world.events.find(({ id }) => id === word.eventId)
  if (!event || !boardTexts.includes(word.kind)) return false
  return word.anonymous === true || meetingOf(world, event).chathamHouse || isHidden(event, word.text)
}
