import { confirmOrRefuseEmailChange } from '#domains/people/account/email-change'
import { answerAddressChange as operation } from '#domains/people/api'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

/** Confirms or refuses a change of email address, using the link emailed to the old or the new address. */
export const POST = handleForm(
  operation,
  {
    name: 'address-change',
    back: (_params, { token = '' }) => paths.addressChange(token),
    neverStore: ['token'],
  },
  async ({ body }) => {
    const done = await confirmOrRefuseEmailChange(body)
    return done.ok ? ok({ to: paths.addressChange(body.token), json: {} }) : done
  },
)
