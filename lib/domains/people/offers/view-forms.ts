import { perLanguage } from '#lib/language'
import { formatDay, formatMonthAndDay } from '#lib/time/date-format'
import { t, tIn } from '#lib/translation/t'

export const offerKinds = ['volunteer', 'speaker', 'host'] as const
export type OfferKind = (typeof offerKinds)[number]

/** A field of an offer's form. Organizers see the same labels. */
export type OfferField = {
  name: string
  label: string
  hint?: string
  /** Whether the field is a multi-line text area. */
  long?: true
  /** Whether the field takes a whole number. */
  count?: true
  /** Whether the field takes a date (YYYY-MM-DD). */
  day?: true
  /** Whether the field is a checkbox, which is stored as "yes" when checked. */
  checkbox?: true
  optional?: true
}

/** The texts and fields of an offer's form. */
export type OfferForm = {
  title: string
  lead: string
  button: string
  /** What the organizers' pages call such an offer. */
  kindLabel: string
  fields: readonly OfferField[]
}

const offerForms = perLanguage(
  (): Record<OfferKind, OfferForm> => ({
    volunteer: {
      title: tIn('verb', 'Volunteer'),
      lead: t('Greet people, keep time, take notes, spread the word.'),
      button: tIn('verb', 'Offer to volunteer'),
      kindLabel: t('offer to volunteer'),
      fields: [
        {
          name: 'help',
          label: t('What would you like to help with?'),
          hint: t('Whatever you enjoy. “I don’t know yet” is fine, too.'),
          long: true,
        },
        {
          name: 'when',
          label: t('When are you free?'),
          hint: t('Evenings, weekends, how often.'),
          optional: true,
        },
      ],
    },
    speaker: {
      title: tIn('give a talk', 'Speak'),
      lead: t('Tell us what you’d like to talk about.'),
      button: tIn('verb', 'Offer to speak'),
      kindLabel: t('offer to speak'),
      fields: [
        { name: 'topic', label: t('What’s it about?'), hint: t('A working title.') },
        {
          name: 'about',
          label: t('What should people take away?'),
          hint: t('Two or three sentences.'),
          long: true,
        },
        {
          name: 'format',
          label: t('What format, and how long?'),
          hint: t('Five minutes to start a discussion, twenty with slides, a code walkthrough.'),
          optional: true,
        },
        {
          name: 'links',
          label: t('Links'),
          hint: t('Slides, a post, an earlier talk.'),
          long: true,
          optional: true,
        },
      ],
    },
    host: {
      title: t('Lend a room'),
      lead: t('Tell us about a place where we could meet.'),
      button: t('Offer a room'),
      kindLabel: t('offer to lend a room'),
      fields: [
        { name: 'venue', label: t('Which room?'), hint: t('Its name, or whose it is.') },
        { name: 'city', label: t('City') },
        { name: 'capacity', label: t('How many people does it hold?'), count: true },
        { name: 'stepFree', label: t('You can get in without steps'), checkbox: true, optional: true },
        { name: 'restroom', label: t('There’s an accessible restroom'), checkbox: true, optional: true },
        { name: 'hearingLoop', label: t('There’s a hearing loop'), checkbox: true, optional: true },
        {
          name: 'accessibility',
          label: t('How accessible is it?'),
          hint: t('Elevator, door width, parking, who lets people in.'),
          long: true,
        },
        { name: 'dates', label: t('When is it free?'), hint: t('Days and hours.') },
        { name: 'from', label: t('Free from'), hint: t('Leave blank if it’s free now.'), day: true, optional: true },
        { name: 'until', label: t('Free until'), hint: t('Leave blank if there’s no end.'), day: true, optional: true },
        {
          name: 'av',
          label: t('What A/V equipment is there?'),
          hint: t('Screen, speakers, microphone, Wi-Fi.'),
          optional: true,
        },
      ],
    },
  }),
)

const talkRequestForm = perLanguage(
  (): OfferForm => ({
    title: t('Ask for a talk'),
    lead: t('Tell us what you’d like to learn. Someone here may be able to explain it.'),
    button: t('Ask for a talk'),
    kindLabel: t('request for a talk'),
    fields: [
      {
        name: 'topic',
        label: t('What would you like to learn?'),
        hint: t('A few words, like the title of a talk.'),
      },
      {
        name: 'about',
        label: t('What would you like to know about it?'),
        hint: t('A sentence or two helps us find the right person.'),
        long: true,
      },
    ],
  }),
)

/** The kind filters in the organizers' list. `speaker` shows talk offers, and `learn` shows talk requests. */
export const offerFilters = ['all', 'volunteer', 'speaker', 'learn', 'host'] as const

/** Someone offers a talk (`explain`) or requests one (`learn`). An offer without a `side` counts as `explain`. */
export const talkSides = ['explain', 'learn'] as const

export function isTalkRequestForm(kind: string, answers: { side?: unknown }): boolean {
  return kind === 'speaker' && answers.side === 'learn'
}

/** The form for a kind of offer. For a talk, `answers.side` chooses between the offer form and the request form. */
export function offerFormFor(kind: OfferKind, answers: { side?: unknown } = {}): OfferForm {
  return isTalkRequestForm(kind, answers) ? talkRequestForm() : offerForms()[kind]
}

export function isOfferKind(text: unknown): text is OfferKind {
  return offerKinds.some((kind) => kind === text)
}

/** The labels and values of the filled-in fields, in the order of the form. */
export function labeledAnswersOf(kind: OfferKind, answers: Record<string, string>): { label: string; value: string }[] {
  return offerFormFor(kind, answers).fields.flatMap(({ name, label, day, checkbox: tick }) => {
    const value = answers[name]
    if (!value) return []
    if (tick) return [{ label, value: t('Yes') }]
    return [{ label, value: day ? formatDateAnswer(value) : value }]
  })
}

/** Formats a YYYY-MM-DD date, by default as "Wednesday, March 31, 2027". Returns other text unchanged. */
function formatDateAnswer(value: string, write = formatDay): string {
  const at = new Date(`${value}T12:00:00Z`)
  return Number.isNaN(at.getTime()) ? value : write(at, 'UTC')
}

/** Formats a YYYY-MM-DD date as "March 31". */
const shortDay = (value: string): string => formatDateAnswer(value, formatMonthAndDay)

/** A one-line summary of an offer, for the list. For a room, it has the place, capacity and availability. */
export function offerSummaryOf(kind: OfferKind, answers: Record<string, string>): string {
  const [first] = labeledAnswersOf(kind, answers)
  if (kind !== 'host') return first?.value ?? ''
  const { venue, city, capacity, from, until, stepFree } = answers
  const facts = [
    venue,
    city,
    capacity && t('{count, plural, one {# person} other {# people}}', { count: Number(capacity) }),
    from && t('free from {date}', { date: shortDay(from) }),
    until && (from ? t('until {date}', { date: shortDay(until) }) : t('free until {date}', { date: shortDay(until) })),
    stepFree && tIn('stairs', 'no steps'),
  ]
  return facts.filter(Boolean).join(', ')
}
