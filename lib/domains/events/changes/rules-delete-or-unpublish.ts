import {
  formatSettingNames,
  type OwnSetting,
  overriddenSettingsOf,
} from '#domains/events/recurrence/rules-inherited-settings'
import { perLanguage } from '#lib/language'
import { type Failure, fail } from '#lib/result'
import { t } from '#lib/translation/t'
import type { ChangeContext, Dependency, EventVersion } from './rules-input-types.ts'

/** The ways in which an event leaves the site. The first two make it a draft, and the others delete it. */
export type Removal = 'unpublish' | 'skip' | 'delete-draft' | 'end-series' | 'delete-series' | 'edit-series'

/** Something that can block an event's removal. `text` and `settings` are those set on the event, not on its series. */
type Blocker = Dependency | 'guests' | 'text' | 'settings'

/** What blocks each kind of removal. `text` doesn't block `delete-draft`, where the organizer is warned instead. */
const blockersByRemoval: Record<Removal, readonly Blocker[]> = {
  unpublish: ['guests', 'invitations'],
  skip: ['invitations', 'writing', 'people'],
  'delete-draft': ['writing', 'invitations'],
  'end-series': ['writing', 'invitations', 'text'],
  'delete-series': ['writing', 'invitations', 'people', 'text'],
  'edit-series': ['writing', 'invitations', 'people', 'text', 'settings'],
}

const blockerMessages = perLanguage(
  (): Record<Blocker, { published: string; draft?: string }> => ({
    guests: { published: t('People have already RSVP’d. Cancel the event instead, so they get an email.') },
    invitations: {
      published: t(
        'People were invited, and their button needs this event. Cancel the event instead, so they hear about it.',
      ),
      draft: t('People were invited, and their button needs this event. Publish it again, and cancel it if it’s off.'),
    },
    writing: {
      published: t('People have already added topics or notes. Cancel the event instead, so they hear about it.'),
      draft: t('This draft has topics or notes, so we keep it. Only organizers can see it.'),
    },
    people: {
      published: t('People have already RSVP’d or added something. Cancel the event instead, so they hear about it.'),
    },
    text: { published: t('This event has text of its own.') },
    settings: { published: t('This event has settings of its own.') },
  }),
)

export const isDeletion = (removal: Removal | undefined): boolean =>
  removal !== undefined && removal !== 'unpublish' && removal !== 'skip'

export const isRemovalBlocked = (removal: Removal, ties: readonly Dependency[]): boolean =>
  ties.some((tie) => blockersByRemoval[removal].includes(tie))

const textSettings: readonly OwnSetting[] = ['title', 'summary', 'questions', 'with', 'cover']

/** Labels for the texts that were written for this event alone, not for its series. */
export function eventSpecificTextLabelsOf(event: EventVersion): string[] {
  return [
    ...overriddenSettingsOf(event).flatMap((name) => (textSettings.includes(name) ? formatSettingNames([name]) : [])),
    ...(Array.isArray(event.links) && event.links.length > 0 ? [t('links')] : []),
    ...(event.inviteNote ? [t('invitation note')] : []),
  ]
}

/**
 * Whether an organizer can say “It didn’t happen”, which unpublishes the event despite its RSVPs. A draft of notes is no
 * obstacle: the organizer knows better than a draft that someone may only have opened.
 */
export function mayNotHaveHappened(event: EventVersion, { now, peopleMet, hasNotes }: ChangeContext): boolean {
  return event.overAt <= now && !peopleMet && !hasNotes
}

export function deleteOrUnpublishRefusalOf(
  removal: Removal,
  event: EventVersion,
  context: ChangeContext,
): Failure | null {
  if (removal === 'unpublish' && mayNotHaveHappened(event, context)) return null

  const { dependencies: ties, guests, walkIns, now } = context
  const isPresent: Record<Blocker, boolean> = {
    invitations: ties.includes('invitations'),
    writing: ties.includes('writing'),
    people: ties.includes('people'),
    guests: guests.length + walkIns > 0,
    text: eventSpecificTextLabelsOf(event).length > 0,
    settings: event.ownFields.length > 0,
  }
  const blocker = blockersByRemoval[removal].find((one) => isPresent[one])
  if (!blocker) return null
  if (removal === 'unpublish' && event.overAt <= now)
    return fail(
      'conflict',
      'people-come',
      t('People came to this event, or it has published notes, so it stays on the site.'),
    ).failure

  const { published, draft = published } = blockerMessages()[blocker]
  return fail('conflict', 'people-come', event.status === 'draft' ? draft : published).failure
}
