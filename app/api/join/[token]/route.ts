import { joinMeeting } from '#lib/events/api-meeting-links'
import { checkInByMeetingLink } from '#lib/events/meeting-links'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Records that a guest came, and redirects to the call. */
export const POST = handleForm(
  joinMeeting,
  { name: 'join-link', back: ({ token }) => paths.join(token) },
  async ({ params }) => {
    const done = await checkInByMeetingLink(params.token)
    return done.ok ? ok({ to: done.value.to, json: done.value }) : done
  },
)
