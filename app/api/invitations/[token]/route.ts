import { answerInvitation } from '#domains/events/invitations/api'
import { invitationCookiesFor, rsvpByInvitation } from '#domains/events/rsvp/invitation'
import { formNameForLink, readAcceptedValues, saveFormDraft } from '#lib/http/form-drafts'
import { handleForm } from '#lib/http/handler/handle-form'
import { registerRouteBypassingNext } from '#lib/http/server/routes-bypassing-next'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  answerInvitation,
  { name: 'invitation', back: ({ token }) => paths.invitation(token) },
  async ({ actor, params, body }) => {
    const done = await rsvpByInvitation(actor, params.token, body)
    if (!done.ok) return done

    const created = await hasThisFormSavedSeat(params.token, body.formId, done.value.created)
    return ok({
      to: paths.invitation(params.token),
      json: done.value,
      cookies: await invitationCookiesFor(actor, params.token, { created }),
    })
  },
)

/**
 * Only the form that saved the seat gets its cookie, since invitations get forwarded. If the answer is lost, the browser
 * has no cookie yet, so its repeat is known by the form's random id.
 */
async function hasThisFormSavedSeat(token: string, formId: string | undefined, savedNow: boolean): Promise<boolean> {
  if (!formId) return savedNow

  const name = formNameForLink('seat', token)
  if (savedNow) await saveFormDraft(formId, name, { values: {}, failure: null })
  return savedNow || (await readAcceptedValues(formId, name)) !== null
}

registerRouteBypassingNext(POST)
