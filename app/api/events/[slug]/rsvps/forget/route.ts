import { forgetInvitation } from '#lib/events/announcements/api'
import { clearInvitationCookie } from '#lib/events/announcements/invitation'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Handles the “Not you?” button: clears the cookie with which this browser remembers a guest's seat. */
export const POST = handleForm(
  forgetInvitation,
  { name: 'rsvp-forget', back: ({ slug }) => paths.event(slug) },
  async ({ params }) => {
    const cookie = await clearInvitationCookie(params.slug)
    return cookie.ok ? ok({ to: `${paths.event(params.slug)}#rsvp`, json: {}, cookies: [cookie.value] }) : cookie
  },
)
