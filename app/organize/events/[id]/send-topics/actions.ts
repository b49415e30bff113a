'use server'

import { runForm } from '#app/run-form'
import type { FormState } from '#components/organize/form-state.ts'
import { shownTopicsBody } from '#lib/events/invitations/schema'
import { sendTopicsMessage } from '#lib/events/messages/topics-message'
import { redirectWithConfirmation } from '#lib/http/redirect-with-confirmation'
import { readTopicTeaser } from '#lib/notes/highlights/queries-teaser'
import { paths } from '#lib/paths'

/** Emails the previewed topics to invited people who haven't answered. */
export async function sendTopics(_before: FormState, form: FormData): Promise<FormState> {
  return runForm(form, shownTopicsBody, {
    command: (actor, input) => sendTopicsMessage(actor, input, readTopicTeaser),
    done: ({ id }, { messageId }) => redirectWithConfirmation(paths.organizeMessage(id, messageId), 'message-sent'),
  })
}
