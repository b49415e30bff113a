import { readInviteeFooter } from '#domains/events/mail-parts/mail'
import type { RenderedMail } from '#domains/mail/payload-and-template-types'
import { isolateBidi, type MailBlock, type MailLink, renderMail } from '#domains/mail/render-html-and-text'
import { readTakenBackTexts, type SavedNotes } from '#domains/notes/store'
import { readHiddenWords } from '#domains/notes/topics/store-read'
import { getSite } from '#domains/site/queries'
import { db } from '#lib/db/client'
import type { Event } from '#lib/db/generated/client'
import { t } from '#lib/translation/t'
import { highlightBlocks, inviteToNextEvent, notesAndRecordingLinks, outcomeBlocks } from './mail-blocks.ts'

// The short form of the notes, which the thank-you and the emails to subscribers have.

export type ShortNotes = { summary: MailBlock[]; nextEvent: MailBlock[]; notesLinks: MailBlock }

/** With a `guest`, this may record that they are invited to the next event. */
export async function composeShortNotes(
  event: Event,
  notes: SavedNotes,
  { guest, alreadySent = false }: { guest?: { id: string; email: string }; alreadySent?: boolean } = {},
): Promise<ShortNotes> {
  const { hourCycle } = await getSite()
  const hidden = [...(await readHiddenWords(db(), event.id)), ...(await readTakenBackTexts(db(), event.id))]

  return {
    summary: alreadySent ? [] : [...highlightBlocks(notes.tree, hidden), ...outcomeBlocks(notes.tree, hidden)],
    nextEvent: await inviteToNextEvent(event, hourCycle, guest),
    notesLinks: {
      text: alreadySent ? t('We’ve already sent you the notes.') : whereNotesAreText(notes),
      links: notesAndRecordingLinks(t('Read the notes'), event, notes),
    },
  }
}

function whereNotesAreText({ visibility }: SavedNotes): string {
  return visibility === 'shared'
    ? t('The notes aren’t listed on our site, so keep this link.')
    : t('The notes are on our site.')
}

/** `switchLink` is missing for a subscriber whom we know only by their address, since they have no switch for thank-yous. */
type Subscriber = { subscriptionId: string; switchLink: MailLink | undefined }

/** What a subscriber who had no seat gets in place of the thank-you. It begins with `opening`. */
export async function shortNotesMail(
  event: { title: string },
  opening: string,
  { summary, nextEvent, notesLinks }: ShortNotes,
  { subscriptionId, switchLink }: Subscriber,
): Promise<RenderedMail> {
  const { why, block, headers } = await readInviteeFooter(db(), { id: subscriptionId, isSubscriber: true })
  const mail = renderMail(
    t('Notes: {title}', { title: isolateBidi(event.title) }),
    await getSite(),
    [{ text: opening }, ...nextEvent, ...summary, notesLinks, block],
    why,
    switchLink,
  )
  return { ...mail, headers }
}
