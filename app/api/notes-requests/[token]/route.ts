import { confirmNotesLink } from '#domains/notes/emails/api'
import { confirmNotesRequest } from '#domains/notes/emails/email-requests'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  confirmNotesLink,
  { name: 'notes-link', back: ({ token }) => paths.notesRequest(token) },
  async ({ params }) => {
    const done = await confirmNotesRequest(params.token)
    return done.ok ? ok({ to: paths.notesRequest(params.token), json: { confirmed: true } }) : done
  },
)
