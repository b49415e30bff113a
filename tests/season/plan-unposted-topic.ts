import * as fc from 'fast-check'
import { POST as formRoute } from '#app/api/events/[slug]/rsvps/route'
import { POST as linkRoute } from '#app/api/rsvps/[token]/route'
import { getRsvpLinkPageData } from '#domains/events/pages/queries'
import { visitor } from '#lib/auth/actor'
import { ok } from '#lib/result'
import { Breach } from '#tests/season/breach'
import { post } from '#tests/season/browser'
import { inOrder, type Plan } from '#tests/season/plan'
import { settle } from '#tests/season/step'
import { stepAbout } from '#tests/season/steps-empty-seat'
import { newUser } from '#tests/season/users'
import { newWord, plant } from '#tests/season/words'
import { isOver, type Name, names } from '#tests/season/world'
import { valued } from '#tests/support/community/factories'

const postUnpostedTopic = (name: Name) =>
  stepAbout(
    name,
    'PERSON RSVPs, then again with a shorter name and a topic, and posts it',
    async ({ world, person }) => {
      const event = world.events.find((one) => !isOver(one))
      if (!event) throw new Error('The season has no upcoming event.')

      const word = newWord(world, 'topic', name, event.id)
      let token = ''
      for (const typed of [{ name }, { name: name.slice(0, 3), topic: word.text }]) {
        valued(await post(newUser(name), formRoute, { slug: event.slug }, { email: person.email, ...typed }))
        await settle(world)
        const mail = person.inbox.findLast(({ kind }) => kind === 'rsvp-request')
        token = /\/rsvp\/([\w.-]+)/.exec(mail?.text ?? '')?.[1] ?? ''
        valued(await post(newUser(name), linkRoute, { token }, { action: 'confirm' }))
      }

      const { unpostedTopics } = valued(await getRsvpLinkPageData(visitor, token))
      if (unpostedTopics.join() !== word.text) throw new Breach('A topic under another name waits in a field', name)

      const change = { action: 'change', replaces: word.text, topic: word.text }
      for (const _ of ['lost', 'again']) valued(await post(newUser(name), linkRoute, { token }, change))
      plant(world, { ...word, held: true })
      return ok(null)
    },
  )

const [seated, waiting] = names

export const unpostedTopicPlans: fc.Arbitrary<Plan> = fc.record({
  settings: fc.constant({ mode: 'in-person', capacity: 1, repeat: 'weekly' }),
  titles: fc.constant({ series: 'Coffee Chat #1', single: 'Picnic' }),
  steps: inOrder(postUnpostedTopic(seated), postUnpostedTopic(waiting)),
})
