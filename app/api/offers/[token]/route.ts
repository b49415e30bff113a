import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { confirmOfferLink } from '#lib/people/api'
import { confirmOffer } from '#lib/people/offers/commands'
import { ok } from '#lib/result'

export const POST = handleForm(
  confirmOfferLink,
  { name: 'offer-link', back: ({ token }) => paths.offer(token) },
  async ({ params }) => {
    const done = await confirmOffer(params.token)
    return done.ok ? ok({ to: paths.offer(params.token), json: { confirmed: true } }) : done
  },
)
