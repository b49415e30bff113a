import * as fc from 'fast-check'
import { POST as codeRoute } from '#app/api/events/[slug]/rsvps/code/route'
import { POST as formRoute } from '#app/api/events/[slug]/rsvps/route'
import { POST as linkRoute } from '#app/api/rsvps/[token]/route'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post, request } from '#tests/season/browser'
import { inOrder, type Plan } from '#tests/season/plan'
import { settle } from '#tests/season/step'
import { stepAbout } from '#tests/season/steps-empty-seat'
import { newUser } from '#tests/season/users'
import { isOver, type Name, names } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

/** `confirms`: whether the code alone should confirm. If it doesn't, the person presses Confirm. */
const rsvpByCode = (name: Name, { confirms }: { confirms: boolean }) =>
  stepAbout(name, 'PERSON sends the RSVP form, enters the code and confirms if asked', async ({ world, person }) => {
    const params = { slug: world.events.find((event) => !isOver(event))?.slug ?? '' }
    const user = newUser(name)
    await request(user, formRoute, params, new URLSearchParams({ name, email: person.email }))
    await settle(world)

    const mail = person.inbox.findLast(({ kind }) => kind === 'rsvp-request')
    const code = /^ {4}(\d{6})$/m.exec(mail?.text ?? '')?.[1] ?? ''
    const elsewhere = await post(newUser(name), codeRoute, params, { code })
    if (elsewhere.ok) throw new Breach('A code works only in its browser', name)

    const { token } = valued(await post<{ token: string }>(user, codeRoute, params, { code }))
    const answer = await request(user, codeRoute, params, new URLSearchParams({ code, confirm: 'on' }))
    const expected = `/rsvp/${token}${confirms ? '?done=confirm' : ''}`
    if (answer.headers.get('location') !== expected) throw new Breach('The code confirms only a plain case', name)

    return confirms ? ok(null) : post(user, linkRoute, { token }, { action: 'confirm' })
  })

const [seated, waiting] = names

/** Random seasons send the RSVP form as JSON, which gets no code. */
export const rsvpCodePlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', capacity: 1, repeat: 'weekly' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(rsvpByCode(seated, { confirms: true }), rsvpByCode(waiting, { confirms: false })),
})
