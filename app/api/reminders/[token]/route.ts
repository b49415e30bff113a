import { setWantsRemindersByLink } from '#domains/people/account/reminder-choice'
import { switchRemindersByLink } from '#domains/people/api'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  switchRemindersByLink,
  { name: 'reminders', back: ({ token }) => paths.reminders(token) },
  async ({ params: { token }, body }) => {
    const done = await setWantsRemindersByLink(token, body.to === 'on')
    return done.ok ? ok({ to: paths.reminders(token, 'saved'), json: {} }) : done
  },
)
