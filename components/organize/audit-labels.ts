import type { AuditRow, AuditSubject } from '#lib/events/schema-audit'
import { perLanguage } from '#lib/language'
import { isOfferState, offerStateNames } from '#lib/people/offers/view'
import { t } from '#lib/translation/t'

type Act = AuditRow['act']

const actionLabels = perLanguage(
  (): Record<Act, string> => ({
    'event-created': 'created a draft',
    'event-edited': 'edited',
    'event-published': 'published',
    'event-cancelled': 'canceled',
    'event-restored': 'uncanceled',
    'event-withdrawn': 'unpublished',
    'event-announced': 'emailed subscribers about',
    'invitation-saved': 'edited the invitation to',
    'news-saved': 'saved a message to subscribers',
    'news-sent': 'sent a message to subscribers',
    'news-stopped': 'stopped a message to subscribers',
    'message-saved': 'saved a message to guests of',
    'message-sent': 'sent a message to guests of',
    'message-stopped': 'stopped a message to guests of',
    'reminder-switched': 'switched a reminder of',
    'event-deleted': 'deleted a draft',
    'series-ended': 'ended the series',
    'series-deleted': 'deleted a series',
    'series-created': 'created a series',
    'series-edited': 'edited the series',
    'series-date-skipped': 'skipped a date of the series',
    'series-date-restored': 'brought back a date of the series',
    'guest-checked-in': 'checked a guest in at',
    'walk-in-added': 'added someone who came to',
    'moderator-chosen': 'added a moderator',
    'moderator-released': 'removed a moderator',
    'event-role-assigned': 'gave a role',
    'event-role-removed': 'took a role',
    'guest-added': 'added a guest',
    'guest-seated': 'gave a seat to a guest of',
    'guest-approved': 'approved a guest',
    'guest-removed': 'removed a guest',
    'role-changed': 'changed a role',
    'offer-answered': 'answered an offer',
    'offer-closed': 'closed an offer',
    'offer-reopened': 'reopened an offer',
    'offer-moved': 'moved an offer',
    'offer-matched': 'wrote to both sides of',
    'topic-published': 'published the topic of',
    'topic-withdrawn': 'unpublished the topic of',
    'offer-noted': 'added a note to an offer',
    'offer-note-deleted': 'deleted a note on an offer',
    'mail-sent-again': 'resent a failed email',
    'mails-tried': 'tried the waiting emails again',
    'mails-sent-again': 'resent all failed emails',
    'address-allowed': 'allowed emails to an address again',
    'test-mail-sent': 'sent a test email',
    'person-tagged': 'changed the tags of',
    'person-removed': 'blocked',
    'person-reinstated': 'unblocked',
    'people-imported': 'imported people',
    'files-imported': 'imported files',
    'subscriber-removed': 'removed a subscriber',
    'settings-saved': 'saved the site settings',
    'community-exported': 'exported the community',
    'webhook-added': 'added a webhook',
    'webhook-removed': 'removed a webhook',
    'webhook-tested': 'tested a webhook',
    'webhook-sent-again': 'resent a message to a webhook',
    'token-made': 'created an access token',
    'token-revoked': 'revoked an access token',
    'logo-saved': 'changed the logo',
    'logo-removed': 'removed the logo',
    'notes-begun': 'started the notes',
    'notes-saved': 'saved the notes',
    'notes-published': 'published the notes',
    'notes-withdrawn': 'unpublished the notes',
    'notes-privacy-changed': 'changed who can read the board’s notes or names',
    'action-done': 'checked off an action in the notes',
    'action-reopened': 'reopened an action in the notes',
    'words-hidden': 'hid something on the board',
    'words-restored': 'unhid something on the board',
    'words-removed': 'removed something from the board',
    'entry-created': 'started a page',
    'entry-saved': 'saved the page',
    'entry-published': 'published the page',
    'entry-withdrawn': 'unpublished the page',
    'suggestions-approved': 'approved imported links',
    'suggestions-dismissed': 'dismissed imported links',
    'resource-added': 'added a resource',
    'resource-edited': 'edited a resource',
    'resource-removed': 'removed a resource',
    'resource-merged': 'merged a duplicate into a resource',
    'tag-saved': 'edited a tag',
    'link-check-started': 'started a check for dead links',
    'link-check-stopped': 'stopped a check for dead links',
    'address-declined': 'dismissed a link from a board',
    'name-hidden': 'hid the name',
    'name-restored': 'unhid the name',
    'report-saved': 'saved a report',
    'person-forgotten': 'erased the data of',
  }),
)

const hiddenItemLabels = perLanguage(
  (): Record<string, string> => ({ topic: 'a topic', line: 'a note', person: 'a name' }),
)

const removedItemLabels = perLanguage(
  (): Record<string, string> => ({ topic: 'a topic', line: 'a note', person: 'someone' }),
)

export const auditSubjectLabels = perLanguage(
  (): Record<AuditSubject, string> => ({
    event: t('Events'),
    series: t('Series'),
    notes: t('Notes'),
    person: t('People'),
    mail: t('Email'),
    offer: t('Offers'),
    report: t('Reports'),
    library: t('Library'),
    site: t('Site'),
  }),
)

export function auditActorLabel({ by }: AuditRow): string {
  if (by.kind === 'person') return by.name || t('No name yet')
  return by.kind === 'command-line' ? 'the command line' : t('A deleted account')
}

/** Describes the logged action. An action from a newer version of the site has no label, so its code is shown. */
export function auditActionLabel({ act, detail, whom }: AuditRow): string {
  if (act === 'event-edited' && detail.moved === true) return 'edited, with a new time or place,'
  if (act === 'role-changed') return detail.role === 'organizer' ? 'made an organizer' : 'made a member again'
  if (act === 'moderator-chosen' || act === 'moderator-released')
    return `${actionLabels()[act]}: ${whom ?? (detail.personId === null ? 'someone who had not signed in yet' : 'a deleted account')}`
  if (act === 'event-role-assigned') return `gave a role to ${whom ?? 'a deleted account'}`
  if (act === 'event-role-removed') return `took a role from ${whom ?? 'a deleted account'}`
  if (act === 'guest-added' || act === 'guest-approved' || act === 'guest-removed')
    return `${actionLabels()[act]}: ${whom ?? 'a deleted account'}`
  if (act === 'people-imported')
    return `${actionLabels()[act]} (${detail.count}) and ${detail.agreed ? 'stated that they agreed' : 'asked them to confirm'}`
  if (act === 'offer-moved' && isOfferState(detail.to)) return `moved to ${offerStateNames()[detail.to]}`
  if (act === 'words-hidden') return `hid ${hiddenItemLabels()[String(detail.what)] ?? 'something'} on the board`
  if (act === 'words-restored') return `unhid ${hiddenItemLabels()[String(detail.what)] ?? 'something'} on the board`
  if (act === 'words-removed')
    return `removed ${removedItemLabels()[String(detail.what)] ?? 'something'} from the board`
  return Object.hasOwn(actionLabels(), act) ? actionLabels()[act] : act
}
