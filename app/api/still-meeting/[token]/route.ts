import { answerQuietSeries } from '#domains/events/breaks/api'
import { answerStillMeetingByLink } from '#domains/events/breaks/still-meeting-link'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  answerQuietSeries,
  { name: 'still-meeting', back: ({ token }) => paths.stillMeeting(token) },
  async ({ params: { token }, body: { answer } }) => {
    const done = await answerStillMeetingByLink(token, answer)
    return done.ok ? ok({ to: paths.stillMeeting(token), json: {} }) : done
  },
)
