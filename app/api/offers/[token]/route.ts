import { confirmOfferLink } from '#domains/people/api'
import { confirmOffer } from '#domains/people/offers/commands'
import { handleForm } from '#lib/http/handler/handle-form'
import { paths } from '#lib/paths'
import { ok } from '#lib/result'

export const POST = handleForm(
  confirmOfferLink,
  { name: 'offer-link', back: ({ token }) => paths.offer(token) },
  async ({ params }) => {
    const done = await confirmOffer(params.token)
    return done.ok ? ok({ to: paths.offer(params.token), json: { confirmed: true } }) : done
  },
)
