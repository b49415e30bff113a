import { expect, it } from 'vitest'
import { z } from 'zod'
import { questionSlots } from '#domains/events/rules-rsvp-questions'
import { rsvpActionBody } from '#domains/events/schema'
import { signInBody } from '#domains/people/person/schema'
import { fieldNames } from '#lib/http/handler/form-field-names'

it('finds the fields of objects, unions and wrapped schemas', () => {
  expect(fieldNames(signInBody)).toEqual(new Set(['email', 'to']))
  const rsvp = [
    'action',
    'name',
    'useTypedName',
    'moveVotes',
    'asPlusOne',
    'replacePlusOnes',
    'topic',
    'mode',
    'plusOnes',
    'subscribe',
    'named',
    'wasNamed',
    'alwaysNamed',
    'wait',
    'keepPlace',
    ...questionSlots.map((slot) => `answer${slot}`),
    ...questionSlots.map((slot) => `question${slot}`),
    'timeZone',
    'id',
    'replaces',
    'boardId',
    'topicId',
  ]
  expect(fieldNames(rsvpActionBody)).toEqual(new Set(rsvp))
  const one = z.object({ a: z.string() }).refine(() => true)
  expect(fieldNames(z.union([one, z.object({ b: z.string() })]))).toEqual(new Set(['a', 'b']))
  expect(fieldNames(z.preprocess((value) => value, one))).toEqual(new Set(['a']))
  expect(fieldNames(one.transform(({ a }) => a))).toEqual(new Set(['a']))
  expect(fieldNames(z.string())).toEqual(new Set())
})
