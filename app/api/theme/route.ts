import { returnPath } from '#domains/people/person/schema'
import { chooseTheme } from '#domains/site/api'
import { handleForm } from '#lib/http/handler/handle-form'
import { refererPathOf, themeCookie } from '#lib/http/theme-cookie'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Stores the color theme in a cookie. Browsers return to the page that they came from. */
export const POST = handleForm(chooseTheme, { name: 'theme', back: () => paths.home() }, async ({ body, request }) => {
  const from = refererPathOf(request.headers.get('referer'), request.headers.get('host'))
  return ok({ to: returnPath.parse(from) ?? paths.home(), json: body, cookies: [themeCookie(body.theme)] })
})
