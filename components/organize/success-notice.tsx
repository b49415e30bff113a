import type { ReactNode } from 'react'
import { FlashMessage } from '#components/ui/flash-message.tsx'
import { newId } from '#lib/ids'
import { perLanguage } from '#lib/language'
import { t } from '#lib/translation/t'

const successMessages = perLanguage(() => ({
  created: t('Draft saved.'),
  saved: t('Saved.'),
  discarded: t('Changes discarded.'),
  published: t('Published. People can RSVP now.'),
  'published-past': t('Published. Its date has passed, so no one can RSVP.'),
  announced: t('Your email is on its way to subscribers.'),
  'message-changed': t('Saved, but not sent yet. Check the new preview, then send it.'),
  'topics-accepted': t('Added. Invitations and reminders now list these topics.'),
  'message-sent': t('Your message is on its way.'),
  'message-scheduled': t('Scheduled. You can change or stop it until then.'),
  'message-stopped': t('Stopped. It’s a draft again.'),
  'waiting-stopped': t('Stopped. The waiting emails won’t go out.'),
  'message-taken-off': t('Guests no longer see this message on their RSVP page.'),
  cancelled: t('Canceled.'),
  'cancelled-stopped': t('Canceled. Your scheduled messages are drafts again.'),
  restored: t('The event is back on.'),
  withdrawn: t('Unpublished. Only organizers can see it now.'),
  'withdrawn-stopped': t('Unpublished. Only organizers can see it now. Your scheduled messages are drafts again.'),
  'series-created': t('Series created.'),
  'series-saved': t('Series saved.'),
  'series-break-taken': t('Your break has begun.'),
  'series-break-saved': t('Break saved.'),
  'series-goes-on': t('The series goes on. Its next dates are below.'),
  'series-ended': t('Series ended.'),
  deleted: t('Deleted.'),
  'date-skipped': t('Skipped. There’s no event on that date. Restore brings it back as it was.'),
  'date-restored': t('Restored. The event is back.'),
  renumbered: t('Renumbered.'),
  answered: t('Your answer is on its way.'),
  'offer-new': t('Moved to New.'),
  'offer-talking': t('Moved to Talking.'),
  'offer-planned': t('Moved to Planned.'),
  'offer-done': t('Moved to Done.'),
  'offer-declined': t('Moved to Declined. Write to them if they should know why.'),
  'offers-matched': t('We’re emailing both.'),
  'topic-published': t('Published. Everyone can read it now.'),
  'topic-withdrawn': t('Unpublished.'),
  'with-row-added': t('Added to the event’s page.'),
  'note-deleted': t('Note deleted.'),
  removed: t('Blocked. They’re signed out everywhere.'),
  back: t('Unblocked. They can sign in and join again.'),
  'subscriber-added': t('Added. They’ll get your next invitation.'),
  'subscriber-asked': t('We’re emailing them. They join when they confirm.'),
  'subscriber-removed': t('Removed. We keep nothing about them as a subscriber.'),
  'subscription-ended': t('They get no more emails about new events. They’re still a member.'),
  'mails-tried': t('We’re trying the waiting emails now. Reload this page in a moment to see how it went.'),
  'mails-resent': t('We’re sending the failed emails again.'),
  'address-allowed': t('That email address gets our emails again.'),
  'webhook-added': t('Added. Send a test to see whether it works.'),
  'webhook-removed': t('Removed. It won’t hear from this site anymore.'),
  'webhook-tested': t('Tested. The result is below.'),
  'webhook-resent': t('On its way again.'),
  'token-revoked': t('Revoked. Programs can’t use that token anymore.'),
  'guest-seated': t('Added. We’re emailing them their seat.'),
  seated: t('They have a seat now. We’re emailing them.'),
  'guest-seated-already': t('They already have a seat, so we sent no email.'),
  'guest-queued-already': t('They’re already on the waitlist, so we sent no email.'),
  'guest-queued': t('The event is full, so they’re on the waitlist. We’re emailing them.'),
  'guest-removed': t('Removed. We’re emailing them.'),
  chosen: t('Added.'),
  released: t('Removed.'),
  approved: t('Approved. We’re emailing them.'),
  'approved-full': t('Approved. Anyone who didn’t fit is on the waitlist. We’re emailing them.'),
  'guest-gone': t('Nothing changed. That RSVP had already ended.'),
  declined: t('Declined. We’re emailing them.'),
  organizer: t('They are an organizer now.'),
  'entry-published': t('Published. Everyone can read it now.'),
  'entry-withdrawn': t('Unpublished. Only organizers can see it now.'),
  'resource-removed': t('Removed from the library.'),
  'resource-merged': t('Merged. Old links lead here now.'),
  'link-added': t('Added. It’s in the library now.'),
  'tag-renamed': t('Renamed. Old links lead here now.'),
  'tag-merged': t('Merged. Old links lead here now.'),
  'tag-deleted': t('Tag deleted.'),
  suggested: t('Thank you. An organizer will look at it.'),
  'suggestion-approved': t('Approved. It’s in the library now.'),
  'folder-approved': t('Approved. The links are in the library now.'),
  'folder-dismissed': t('Dismissed. The links are gone.'),
  'check-started': t('We’re checking the links.'),
  'check-stopped': t('Stopped.'),
  'set-aside': t('Dismissed. We won’t suggest it again.'),
  'regular-ended': t('We’ve stopped saving them seats in that series.'),
  'name-hidden': t('Name hidden. Others see “Someone” instead.'),
  'name-shown': t('Everyone can see the name again.'),
  forgotten: t('Their data is erased. We’re sending them one last email.'),
  member: t('They are no longer an organizer.'),
}))

export type SuccessMessageKey = keyof ReturnType<typeof successMessages>

/**
 * Shows the success message that the URL's `?done=` parameter names. On a page with the class `group/organize`, CSS
 * hides the message if a later action fails.
 */
export function SuccessNotice({ done }: { done: string | string[] | undefined }): ReactNode {
  if (typeof done !== 'string' || !Object.hasOwn(successMessages(), done)) return null
  return (
    <FlashMessage
      key={newId()}
      title={successMessages()[done as SuccessMessageKey]}
      className="mb-8 group-has-[:is(.notice-error,[aria-invalid])]/organize:hidden"
    />
  )
}
