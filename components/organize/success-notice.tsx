import type { ReactNode } from 'react'
import { FlashMessage } from '#components/ui/flash-message.tsx'
import { newId } from '#lib/ids'

const successMessages = {
  created: 'Draft saved.',
  saved: 'Saved.',
  discarded: 'Changes discarded.',
  published: 'Published. People can RSVP now.',
  announced: 'Your email is on its way to subscribers.',
  'message-changed': 'Saved, but not sent yet. Check the new preview, then send it.',
  'message-tried': 'It’s on its way to you. Check your inbox.',
  'message-sent': 'Your message is on its way.',
  'message-scheduled': 'Scheduled. You can change or stop it until then.',
  'message-stopped': 'Stopped. It’s a draft again.',
  cancelled: 'Canceled.',
  'cancelled-stopped': 'Canceled. Your scheduled messages are drafts again.',
  restored: 'The event is back on.',
  withdrawn: 'Unpublished. Only organizers can see it now.',
  'withdrawn-stopped': 'Unpublished. Only organizers can see it now. Your scheduled messages are drafts again.',
  'series-created': 'Series created. Its first events are below.',
  'series-saved': 'Series saved.',
  'series-ended': 'Series ended.',
  deleted: 'Deleted.',
  'date-skipped': 'Skipped. There’s no event on that date. Restore brings it back as it was.',
  'date-restored': 'Restored. The event is back.',
  answered: 'Your answer is on its way.',
  open: 'Reopened.',
  'offer-new': 'Moved to New.',
  'offer-talking': 'Moved to Talking.',
  'offer-planned': 'Moved to Planned.',
  'offer-done': 'Moved to Done.',
  'offer-declined': 'Moved to Declined. Write to them if they should know why.',
  'offers-matched': 'We’re emailing both.',
  'topic-published': 'Published. Everyone can read it now.',
  'topic-withdrawn': 'Unpublished.',
  'with-row-added': 'Added to the event’s page.',
  'note-deleted': 'Note deleted.',
  removed: 'Blocked. They’re signed out everywhere.',
  back: 'Unblocked. They can sign in and join again.',
  'subscriber-added': 'Added. They’ll get your next invitation.',
  'subscriber-asked': 'We’re emailing them. They join when they confirm.',
  'subscriber-removed': 'Removed. We keep nothing about them as a subscriber.',
  'mails-tried': 'We’re trying the waiting emails now. Reload this page in a moment to see how it went.',
  'mails-resent': 'We’re sending the failed emails again.',
  'address-allowed': 'That email address gets our emails again.',
  'webhook-added': 'Added. Send a test to see whether it works.',
  'webhook-removed': 'Removed. It won’t hear from this site anymore.',
  'webhook-tested': 'Tested. The result is below.',
  'webhook-resent': 'On its way again.',
  'token-revoked': 'Revoked. Programs can’t use that token anymore.',
  'guest-seated': 'Added. We’re emailing them their seat.',
  seated: 'They have a seat now. We’re emailing them.',
  'guest-queued': 'The event is full, so they’re on the waitlist. We’re emailing them.',
  'guest-removed': 'Removed. We’re emailing them.',
  chosen: 'Added.',
  released: 'Removed.',
  approved: 'Approved. We’re emailing them.',
  'approved-full': 'Approved. Anyone who didn’t fit is on the waitlist. We’re emailing them.',
  'guest-gone': 'Nothing changed. That RSVP had already ended.',
  declined: 'Declined. We’re emailing them.',
  organizer: 'They are an organizer now.',
  'entry-published': 'Published. Everyone can read it now.',
  'entry-withdrawn': 'Unpublished. Only organizers can see it now.',
  'resource-removed': 'Removed from the library.',
  'resource-merged': 'Merged. Old links lead here now.',
  suggested: 'Thank you. An organizer will look at it.',
  'suggestion-approved': 'Approved. It’s in the library now.',
  'folder-approved': 'Approved. The links are in the library now.',
  'folder-dismissed': 'Dismissed. The links are gone.',
  'check-started': 'We’re checking the links.',
  'check-stopped': 'Stopped.',
  'set-aside': 'Dismissed. We won’t suggest it again.',
  'name-hidden': 'Name hidden. Others see “Someone” instead.',
  'name-shown': 'Everyone can see the name again.',
  forgotten: 'Their data is erased. We’re sending them one last email.',
  member: 'They are no longer an organizer.',
}

export type SuccessMessageKey = keyof typeof successMessages

/**
 * Shows the success message that the URL's `?done=` parameter names. On a page with the class `group/organize`, CSS
 * hides the message if a later action fails.
 */
export function SuccessNotice({ done }: { done: string | string[] | undefined }): ReactNode {
  if (typeof done !== 'string' || !Object.hasOwn(successMessages, done)) return null
  return (
    <FlashMessage
      key={newId()}
      title={successMessages[done as SuccessMessageKey]}
      className="mb-8 group-has-[:is(.notice-error,[aria-invalid])]/organize:hidden"
    />
  )
}
