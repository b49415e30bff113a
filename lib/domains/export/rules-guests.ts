import type { PeopleOfFilter } from '#domains/events/guests/view'
import type { RsvpState } from '#domains/events/rules-guest-state'
import { type Answer, answerTo, hasCurrentOrFormerText, type Question } from '#domains/events/rules-rsvp-questions'
import { t } from '#lib/translation/t'
import { spreadsheetTime } from './rules-csv.ts'

// Not translated in this file: the columns and states, which imports read.

export const rsvpStateLabels: Record<RsvpState, string> = {
  going: 'going',
  offered: 'offered',
  waitlisted: 'waitlist',
  'to-approve': 'to approve',
  cancelled: 'canceled',
  declined: 'declined',
  removed: 'removed',
  blocked: 'blocked',
}

const fixedColumns = [
  'name',
  'email',
  'status',
  'joins',
  'brings',
  'RSVP’d at (UTC)',
  'checked in at (UTC)',
  'answers',
  'state',
]

const shortColumns = ['name', 'email', 'state', 'joins', 'brings', 'RSVP’d at (UTC)', 'checked in at (UTC)']

const noRsvp = 'no RSVP'

/** One column for each current question of the event, then for each withdrawn one or earlier wording that has an answer. */
function questionColumns({ questions, guests }: PeopleOfFilter): Map<string, Question> {
  const read = [...new Set(guests.flatMap(({ answers }) => answers.map(({ question }) => question)))]
  const known = questions.filter((one) => !one.withdrawn || read.some((text) => hasCurrentOrFormerText(one, text)))
  // Rebuild missing questions from their answers: earlier releases kept a withdrawn question's answers, but not the
  // question itself.
  const forgotten = read.filter((text) => !known.some((one) => hasCurrentOrFormerText(one, text)))
  const earlier = guests
    .flatMap(({ earlierAnswers = [] }) => earlierAnswers.map(({ question }) => question))
    .filter((text) => !known.some((one) => one.text === text))
  const others = [...new Set([...forgotten, ...earlier])].map((text) => ({
    text,
    choices: [],
    formerTexts: [],
    withdrawn: true,
  }))

  const columns = new Map<string, Question>()
  for (const question of [...known, ...others]) {
    let name = question.text
    while (fixedColumns.includes(name) || columns.has(name)) name += ' (question)'
    columns.set(name, question)
  }
  return columns
}

/** The cell for a guest's answer. If the question was reworded since, the cell quotes the wording the guest saw. */
function answerCell(question: Question, answers: readonly Answer[], earlierAnswers: readonly Answer[]): string {
  const earlier = earlierAnswers.find((one) => one.question === question.text)
  if (earlier) return t('{answer} (earlier answer)', { answer: earlier.answer })

  const given = answerTo(question, answers)
  if (!given) return ''
  return given.question === question.text
    ? given.answer
    : t('{answer} (asked as “{question}”)', { answer: given.answer, question: given.question })
}

/** The spreadsheet rows of a guest list: one per RSVP, per plus-one who isn't with their guest, and per walk-in. */
export function guestRows(list: PeopleOfFilter): Record<string, unknown>[] {
  const { guests, guestsOfPlusOnesApart, walkIns } = list
  const columns = [...questionColumns(list)]
  const cellsOf = (answers: readonly Answer[], earlierAnswers: readonly Answer[] = []) =>
    Object.fromEntries(columns.map(([name, question]) => [name, answerCell(question, answers, earlierAnswers)]))
  const listed = guests.map(
    ({ name, email, status, state, mode, plusOnes, answers, earlierAnswers, askedAt, cameAt }) => ({
      name,
      email,
      // `status` keeps its few values, because other programs read it. The column `state` has the more detailed ones.
      status: rsvpStateLabels[state === 'to-approve' ? state : status],
      state: rsvpStateLabels[state],
      joins: mode ?? '',
      brings: plusOnes,
      answers: answers.map(({ question, answer }) => `${question} ${answer}`).join('\n'),
      'checked in at (UTC)': cameAt && spreadsheetTime(cameAt),
      'RSVP’d at (UTC)': spreadsheetTime(askedAt),
      ...cellsOf(answers, earlierAnswers),
    }),
  )
  const apart = guestsOfPlusOnesApart.map((name) => ({ name: t('Plus-one of {name}', { name }), cameAt: null }))
  const others = [...apart, ...walkIns].map(({ name, cameAt }) => ({
    name,
    status: noRsvp,
    state: rsvpStateLabels.going,
    ...cellsOf([]),
    'checked in at (UTC)': cameAt && spreadsheetTime(cameAt),
  }))
  return [...listed, ...others]
}

/** Which columns to export. `short` omits redundant ones, for human readers; other programs rely on `all`. */
export type GuestColumns = 'all' | 'short'

export function guestListRowsAndColumns(
  list: PeopleOfFilter,
  which: GuestColumns,
): [Record<string, unknown>[], string[]] {
  const rows = guestRows(list)
  const questions = [...questionColumns(list).keys()]
  if (which === 'all') return [rows, [...fixedColumns, ...questions]]
  return [rows.map((row) => (row.status === noRsvp ? { ...row, state: noRsvp } : row)), [...shortColumns, ...questions]]
}
