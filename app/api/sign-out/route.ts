import { endOwnSession } from '#domains/people/api'
import { forgetBrowser } from '#domains/people/forget-browser'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(endOwnSession, { name: 'sign-out', back: () => paths.home() }, async ({ request }) => {
  const cookies = await forgetBrowser(request.headers.get('cookie'))
  return ok({ to: paths.home(), json: {}, cookies })
})
