import { z } from 'zod'
import { languageCodes } from '#lib/language'
import { checkbox, emailAddress, label, optional, prose, revisionNumber } from '#lib/text/schemas'
import { timeZone } from '#lib/time/zone-input'
import { t, tField, tLater } from '#lib/translation/t'
import { defaultAccent } from './rules-accent-color.ts'
import { boardFormFields, extensionsText, maxTimeboxes } from './schema-board-defaults.ts'
import { memberDomains } from './schema-member-domains.ts'
import { siteAccesses } from './view.ts'

export const hostsText = prose(tField('“Hosted by”'), 120, 'one')

const maxTopics = 40

const topicLines = prose(tField('The topics'), 6000).transform((text, context) => {
  const lines = text.split('\n').flatMap((line) => line.trim() || [])
  if (lines.length > maxTopics)
    context.addIssue({ code: 'custom', message: t('List up to {max} topics.', { max: maxTopics }) })
  if (lines.some((line) => [...line].length > 140))
    context.addIssue({ code: 'custom', message: t('A topic can have up to 140 characters.') })
  return lines
})

const text = prose(tField('The text'), 20_000).default('')

export const accent = optional(
  z
    .string()
    .trim()
    .toLowerCase()
    .regex(/^#[\da-f]{6}$/, { error: tLater('Choose a color, like {color}.', { color: defaultAccent }) }),
)

export const language = z.enum(languageCodes, { error: tLater('Choose a language.') })

/** A form that was opened before these fields existed leaves them out, and must not open the site. */
export const accessFields = {
  access: z.enum(siteAccesses, { error: tLater('Choose who can see the site.') }).exactOptional(),
  memberDomains: memberDomains.exactOptional(),
}

// A form lists its errors in the order of the schema, where `extensions` comes before the thumb vote.
const { romanVoteSeconds, ...otherBoardFields } = boardFormFields

export const siteSettings = z
  .object({
    revision: revisionNumber,
    name: label(tField('The name'), 80),
    headline: prose(tField('The headline'), 80, 'one').default(''),
    hosts: hostsText.default(''),
    accent,
    tagline: prose(tField('The tagline'), 200, 'one').default(''),
    frequency: prose(tField('How often you meet'), 60, 'one').default(''),
    timeZone,
    language: language.optional(),
    hourCycle: z.enum(['h12', 'h23'], { error: tLater('Choose a time format.') }).default('h12'),
    contactEmail: optional(emailAddress),
    ...accessFields,
    topics: topicLines.default([]),
    about: text,
    format: text,
    problems: text,
    credits: text,
    call: text,
    conduct: text,
    privacy: text,
    imprint: text,
    ...otherBoardFields,
    extensions: extensionsText,
    romanVoteSeconds,
    /** If checked, thumb votes have no time limit, whatever `romanVoteSeconds` says. */
    noThumbLimit: checkbox,
  })
  .refine(({ ladder, extensions = [] }) => ladder.length + extensions.length <= maxTimeboxes, {
    path: ['extensions'],
    error: tLater('A topic can have up to {max} timeboxes.', { max: maxTimeboxes }),
  })

export type SiteSettings = z.output<typeof siteSettings>
