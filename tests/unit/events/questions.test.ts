import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { z } from 'zod'
import {
  checkRsvpAnswers,
  hasCurrentOrFormerText,
  mergeEditedQuestions,
  parseQuestions,
  type Question,
  questionsErrorOf,
} from '#domains/events/rules-rsvp-questions'
import { answers } from '#domains/events/schema'

const questions = mergeEditedQuestions(
  [],
  'What brings you here?\n\n Lunch? Yes | No, thanks |\nWho sent you? Tell us. ',
)

it('reads questions, with choices after the question mark', () => {
  expect(questions.map(({ text, choices }) => ({ text, choices }))).toEqual([
    { text: 'What brings you here?', choices: [] },
    { text: 'Lunch?', choices: ['Yes', 'No, thanks'] },
    { text: 'Who sent you? Tell us.', choices: [] },
  ])
  expect(parseQuestions('')).toEqual([])
})

it.each([
  ['A?\nB?\nC?\nD?\nE?', null],
  ['A?\nB?\nC?\nD?\nE?\nF?', 'Ask up to 5 questions.'],
  ['Lunch: Yes | No', '“Lunch: Yes | No” needs a question mark before its choices.'],
  ['Lunch? Yes | No\nLunch?', 'Ask each question once.'],
])('checks %j: %s', (text, trouble) => expect(questionsErrorOf(text)).toBe(trouble))

it('keeps a saved answer that a request leaves out, and clears a blank one', () => {
  const saved = [
    { question: 'Lunch?', answer: 'Yes' },
    { question: 'Who sent you? Tell us.', answer: 'Ana' },
  ]
  const send = (fields: object) => checkRsvpAnswers(questions, z.object(answers).parse(fields), saved)

  expect(send({})).toMatchObject({ value: saved })
  expect(send({ answer3: '' })).toMatchObject({ value: [saved[0]] })
})

it('keeps the answers that are given, and only choices that exist', () => {
  expect(checkRsvpAnswers(questions, { answer2: 'Yes', answer3: 'Ana', answer5: 'Not asked' })).toMatchObject({
    value: [
      { question: 'Lunch?', answer: 'Yes' },
      { question: 'Who sent you? Tell us.', answer: 'Ana' },
    ],
  })
  expect(checkRsvpAnswers(questions, { answer2: 'Maybe' })).toMatchObject({
    failure: { code: 'invalid', fields: { answer2: ['Choose one of the answers.'] } },
  })
})

it.each([
  ['First time here? Want a buddy? Yes | No', 'First time here? Want a buddy?', ['Yes', 'No']],
  ['Lunch? Why not? | No', 'Lunch?', ['Why not?', 'No']],
  ['Lunch?? | Yes | Yes | What is it?', 'Lunch??', ['Yes', 'What is it?']],
  ['Know a | b? Yes | No', 'Know a | b?', ['Yes', 'No']],
  ['昼食は？はい | いいえ', '昼食は？', ['はい', 'いいえ']],
])('finds the choices of %j', (line, text, choices) => expect(parseQuestions(line)).toEqual([{ text, choices }]))

const after = (...edits: string[]) => edits.reduce<Question[]>((before, text) => mergeEditedQuestions(before, text), [])

it.each([
  ['Lunch? Yes | No', 'Will you stay for lunch? Yes | No', true],
  ['Any allergy?', 'Do you have food allergies?', true],
  ['Any dietary needs?', 'Dietary restrictions?', true],
  ['Lunch? Vegan | Meat', 'What will you eat? Meat | Vegan', false],
  ['Do you need step-free access? Yes | No', 'May we publish photos of you? Yes | No', false],
  ['Coming by car? Yes | No', 'Coming by bike? Yes | No', false],
  ['Photos? Yes | No', 'Do you mind photos? Yes | No', false],
  ['Lunch? Yes | No', 'Lunch on Monday? Yes | No\nLunch on Tuesday? Yes | No', false],
  ['Who sent you?', 'Any allergies?', false],
])('takes %j to %j for a rewording: %s', (before, now, same) => {
  expect(after(before, now).some(({ formerTexts }) => formerTexts.length > 0)).toBe(same)
})

it('files an answer under the question that the guest read, whatever is edited while their form is open', async () => {
  const lines = ['Lunch?', 'Stay for lunch?', 'Lunch on Monday?', 'Photos?', 'No photos?', 'Step-free access?']
  const text = fc.shuffledSubarray(lines, { maxLength: 5 })
  await fc.assert(
    fc.property(text, fc.array(text, { maxLength: 5 }), (read, edits) => {
      const now = after(...[read, ...edits].map((each) => each.join('\n')))
      for (const question of read) {
        expect(now.filter((one) => hasCurrentOrFormerText(one, question))).toHaveLength(1)
        expect(checkRsvpAnswers(now, { question1: question, answer1: 'Yes' })).toEqual({
          ok: true,
          value: [{ question, answer: 'Yes' }],
        })
      }
    }),
  )
})

it('changes only the answers that the guest changed', () => {
  const now = after('Lunch? Vegan | Meat', 'Who sent you?\nYour lunch? Vegan bowl | Meat')
  const [sender, lunch] = [
    { question: 'Who sent you?', answer: 'Bo' },
    { question: 'Lunch?', answer: 'Vegan' },
  ]
  const send = (answer1?: string) => checkRsvpAnswers(now, { question1: 'Your lunch?', answer1 }, [sender, lunch])
  expect(send('Vegan')).toMatchObject({ value: [sender, lunch] })
  expect(send('Meat')).toMatchObject({ value: [sender, { question: 'Your lunch?', answer: 'Meat' }] })
  expect(send()).toMatchObject({ value: [sender] })
  expect(checkRsvpAnswers(now, { question1: 'Never asked?', answer1: 'Yes' }).ok).toBe(false)
})
