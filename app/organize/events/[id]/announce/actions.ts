'use server'

import { redirect } from 'next/navigation'
import { z } from 'zod'
import { runForm, stayOnPage } from '#app/_shared/run-form'
import type { FormState, FormValues } from '#components/ui/form/form-state.ts'
import { announceEvent, announceEventOrRefuseRepeat } from '#domains/events/invitations/commands'
import { announcementBody, shownTopicsBody } from '#domains/events/invitations/schema'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { paths } from '#lib/paths'
import { id } from '#lib/text/schemas'

const announcementForm = z.preprocess(announcementOf, announcementBody.extend({ id }))

/** Only its own button schedules the invitation. Adding the topics is a save, so that a typed note isn't lost. */
function announcementOf({ intent = 'send', inviteDays, ...values }: FormValues): unknown {
  if (intent === 'schedule') return { ...values, inviteDays, action: 'save' }

  return { ...values, action: intent === 'add-topics' ? 'save' : intent }
}

/** Emails the event's invitation to subscribers, saves it, puts it on hold, or sends a test. */
export async function announce(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, announcementForm, {
    command: (actor, input) => announceEventOrRefuseRepeat(actor, input.id, input),
    done: ({ id, action }, _, values) => {
      if (action === 'try') return { failure: null, values }
      if (action === 'send' || action === 'send-late') redirect(`${paths.organizeEvent(id)}?done=announced`)
      // A redirect would render the button anew, and it could no longer tell a second press.
      if (action === 'hold' || action === 'resume') return stayOnPage()

      // Days that were typed but not scheduled stay in their field, beside the button that schedules them.
      if (values.intent !== 'schedule' && values.inviteDays !== undefined && values.inviteDays !== values.savedDays)
        return { ...stayOnPage(), values }

      const saved = form.get('intent') === 'add-topics' ? 'topics-accepted' : 'saved'
      redirectWithConfirmation(paths.organizeAnnounce(id), saved)
    },
  })
}

/** Lets invitations and reminders list the topics that the organizer was shown. */
export async function acceptTopics(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, shownTopicsBody, {
    command: (actor, { id, topics }) => announceEvent(actor, id, { action: 'save', topics }),
    done: ({ id }) => redirectWithConfirmation(paths.organizeAnnounce(id), 'topics-accepted'),
  })
}
